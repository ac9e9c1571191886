"""The numbers that the sharding and multi-leader simulations show."""

from locks_and_quorums.figures.scenes import diagram
from locks_and_quorums.topics.multi_leader import diagram as regional_outage
from locks_and_quorums.topics.multi_leader import diagram_home_region as home_region
from locks_and_quorums.topics.shard_keys import diagram_resharding as resharding
from locks_and_quorums.topics.write_conflicts import diagram as write_conflicts


def test_the_ring_moves_fewer_customers_than_modulo():
    modulo = resharding.modulo_model().replay(["add"])[0].state
    ring = resharding.ring_model().replay(["add-58"])[0].state

    assert (len(modulo.moving()), len(modulo.needless())) == (6, 4)
    assert ring.moved() == {47: (2, 3), 54: (2, 3)}


def test_the_ring_is_drawn_above_its_controls():
    model = resharding.ring_model()
    scene = model.scene(model.start)
    drawn = diagram(scene)

    assert "ring" in [part.key for part in drawn.parts]
    assert drawn.layout.boxes["Cluster"].y > scene.illustration.height


def test_only_a_forwarded_write_waits_for_the_other_region():
    model = home_region.model("Europe")
    moves = ["write-ann-europe", "write-bob-america", "forward-bob-europe"]
    nodes = model.scene(model.replay(moves)[-1].state).nodes

    waits = {node.id: node.status.split()[1] for node in nodes if node.status}
    assert waits == {"Ann": "1", "Bob": "81"}


def test_the_version_vector_game_always_has_concurrent_writes():
    model = write_conflicts.model(vectors=True)
    state = model.replay(["add-europe"])[0].state

    assert list(model.moves_by_name(state)) == ["add-america"]


def test_europe_can_be_lost_while_a_synchronous_write_is_waiting():
    model = regional_outage.model(synchronous=True)
    state = model.replay(["write-ann-europe", "lose-europe"])[-1].state

    statuses = {node.id: node.status for node in model.scene(state).nodes}
    assert (statuses["Ann"], model.violation(state)) == ("timed out", None)
