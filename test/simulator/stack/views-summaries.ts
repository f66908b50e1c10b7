/** The services that each summary names as down. */
import { unpack } from '../../../cib/cluster/unpack.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { Analysis } from '../../../lib/history/incidents/analysis.js';
import type { Fact } from '../../../lib/history/incidents/evidence.js';
import { survivorsView } from '../../../lib/history/incidents/membership.js';
import { presentInventory } from '../../../lib/history/incidents/replay/inventory.js';
import { isOngoing, serviceOutages } from '../../../lib/history/incidents/services.js';
import { unpackConstraints } from '../../../lib/scheduler/constraints/constraints.js';
import { outagesInRows } from '../../../shell/terminal/outages.js';
import { viewOf } from '../../../web/view/cluster.js';
import { headlineOf } from '../../../web/view/headline.js';
import { bench } from '../../shell/harness.js';

/** A long list of names is cut short, so there is also their number. */
export interface Summary {
  readonly named: readonly string[];
  readonly count: number;
}

const listing = (named: readonly string[]): Summary => ({ named, count: named.length });

function inHeadline(text: string): Summary {
  const [, names = ''] = /(?:^|; )([^;]*) (?:is|are) down(?:;|$)/.exec(text) ?? [];
  const parts = names.split(/ and |, /).filter(Boolean);
  const named = parts.filter((part) => !part.endsWith(' more'));
  return { named, count: named.length + Number(/(\d+) more/.exec(names)?.[1] ?? 0) };
}

/** @param events those of all nodes so far */
export async function summariesOf(
  home: string,
  cib: string,
  now: number,
  events: readonly Fact[],
): Promise<Record<string, Summary>> {
  const piped = bench(home, { cib, now });
  await piped.run('get services');
  const prompt = outagesInRows(piped.stdout()).down;
  const json = bench(home, { cib, now, options: { format: 'json' } });
  await json.run('get services');
  const rows: { id: string; missing: string | null }[] = JSON.parse(json.stdout()).result;
  const cluster = unpack(parseXml(cib), { now });
  unpackConstraints(cluster);
  const incidents = await new Analysis({
    facts: survivorsView(events),
    inputs: { of: async () => undefined, beforeLogs: async () => undefined },
    present: presentInventory(cluster),
    nodesWithoutLog: [],
    unobservedNodes: [],
    detectionMs: undefined,
    hosts: new Map(),
    erased: [],
  }).incidents();
  const open = incidents.flatMap(({ interruptions }) => serviceOutages(interruptions).filter(isOngoing));
  return {
    'the prompt': listing(prompt),
    'get services': listing(rows.filter(({ missing }) => missing !== null).map(({ id }) => id)),
    'the headline': inHeadline(headlineOf(viewOf(cluster, [])).text),
    'the open incidents': listing([...new Set(open.map(({ service }) => service))]),
  };
}
