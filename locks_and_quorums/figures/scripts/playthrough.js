// A reader's path through one stage of a simulation. scenes/encoding.py writes the data.

export function createPlaythrough(stage, pool) {
  function partAt(index) {
    const [kind, key, shapes, description, controls, route] = pool[index];
    return { kind, key, shapes: shapes.map((shape) => pool[shape]), description, controls, route };
  }
  const distanceOf = (index) => stage.positions[index][2];
  const decisive = new Set(stage.decisive?.map(String));
  const movesFrom = (index) => stage.positions[index][1].map(([name, target, narration, ...exchange]) => (
    { name: pool[name], target, narration: pool[narration], exchange: exchange.map(partAt), decisive: decisive.has(`${index},${name}`) }));
  const distanceAfter = (move) => (move.decisive ? 0 : distanceOf(move.target));
  const bestFrom = (index) => (distanceOf(index) > 0
    ? movesFrom(index).find((move) => distanceAfter(move) === distanceOf(index) - 1)
    : undefined);

  const shortest = [];
  for (let move = bestFrom(0); move; move = !move.decisive && bestFrom(move.target)) shortest.push(move);
  let path = [];
  const here = () => path.at(-1)?.target ?? 0;

  return {
    stage,
    shortest,
    finalViolation: pool[stage.positions[shortest.at(-1)?.target ?? 0][3]],
    get path() { return path; },
    get names() { return path.map(({ name }) => name); },
    get parts() { return stage.positions[here()][0].map(partAt); },
    get moves() { return movesFrom(here()); },
    get best() { return bestFrom(here()); },
    get violation() { return pool[stage.positions[here()][3]]; },
    // After a decisive move the reader can play on, and the verdict stays.
    get completed() { return distanceOf(here()) === 0 || path.some((move) => move.decisive); },
    // How many moves have to be undone before the goal is within reach again.
    get detour() { return this.completed ? 0 : path.filter((move) => distanceAfter(move) < 0).length; },
    get deadEnd() { return pool[stage.deadEnds?.[path.at(-this.detour)?.name]]; },
    get promising() { return movesFrom(here()).filter((move) => distanceAfter(move) >= 0); },
    // Returns whether every move exists. If one doesn't, the stage starts over.
    replay(names) {
      path = [];
      for (const name of names) {
        const move = movesFrom(here()).find((each) => each.name === name);
        if (!move) {
          path = [];
          return false;
        }
        path.push(move);
      }
      return true;
    },
  };
}
