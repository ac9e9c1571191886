// A setup is { design, faults }. Links and saved records hold the same text for one:
// faults.lag.retries/search.eventual.any.link/catalog...

import { readRecord, updateRecord } from "../../browser/scripts/store.js";
import { DATA, FAULTS, FIELDS, SERVICES } from "./results.js";

export const presetSetup = (name) => ({ design: DATA.presets[name].design, faults: FAULTS });

export function encodeSetup({ design, faults }) {
  const choices = SERVICES.map((service) => [service, ...FIELDS.map((field) => design[service][field])]);
  return [["faults", ...faults], ...choices].map((words) => words.join(".")).join("/");
}

// Returns null unless the text is a preset's name or a complete, valid setup.
export function decodeSetup(text) {
  if (Object.hasOwn(DATA.presets, text)) return presetSetup(text);
  const [[heading, ...faults], ...choices] = text.split("/").map((part) => part.split("."));
  if (heading !== "faults" || choices.length !== SERVICES.length || !faults.every((fault) => FAULTS.includes(fault))) return null;
  const design = {};
  for (const service of SERVICES) {
    const values = choices.find(([name]) => name === service)?.slice(1);
    const { options } = DATA.services[service];
    if (values?.length !== FIELDS.length || !FIELDS.every((field, index) => options[field].includes(values[index]))) return null;
    design[service] = Object.fromEntries(FIELDS.map((field, index) => [field, values[index]]));
  }
  return { design, faults: FAULTS.filter((fault) => faults.includes(fault)) };
}

/**
 * A link from a brief begins with its name and the accepted risks: brief.NAME.RISK/faults...
 * @type {(setup: import("./host.js").Setup) => string}
 */
export function encodeLink({ brief, accept, ...setup }) {
  return (brief ? `${["brief", brief.name, ...accept].join(".")}/` : "") + encodeSetup(setup);
}

/** @type {(text: string) => import("./host.js").Setup | null} */
export function decodeLink(text) {
  const [first, ...rest] = text.split("/");
  const [heading, name, ...risks] = first.split(".");
  if (heading !== "brief") return decodeSetup(text);
  const brief = DATA.briefs.find((each) => each.name === name);
  const setup = decodeSetup(rest.join("/"));
  if (!brief || !setup || !risks.every((risk) => brief.risks.includes(risk))) return null;
  return { ...setup, brief, accept: brief.risks.filter((risk) => risks.includes(risk)) };
}

/** @type {(brief: {name: string}) => string} */
export const briefId = ({ name }) => `brief-${name}`;
export const savedSetup = (id) => decodeSetup(readRecord("design", id)?.setup ?? "");
// Free play starts from wherever the tour left off.
export const ownSetup = () => savedSetup("shop") ?? savedSetup("tour");

export function saveSetup(id, setup, fields = {}) {
  return updateRecord("design", id, (old) => ({
    ...(old.setup && !decodeSetup(old.setup) && { unreadable: old.setup }),
    ...fields,
    at: Date.now(),
    setup: encodeSetup(setup),
  }));
}
