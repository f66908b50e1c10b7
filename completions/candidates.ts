import { readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { SECTIONS } from '../cib/document/sections.js';
import { SCHEMAS } from '../cib/schema/versions.js';
import type { Element } from '../cib/xml/element.js';
import type { ClientEnvironment } from '../lib/clients/cib/client.js';
import { openCib } from '../lib/clients/cib/open.js';
import { shadowFile } from '../lib/clients/cib/shadow.js';
import type { ValueKind } from '../lib/os/arguments/option.js';
import { writeAll } from '../lib/os/stdio.js';
import { TOOLS } from '../tools/registry.js';

const idOf = (...names: readonly string[]) => {
  const wanted = new Set(names);
  return (element: Element): string | undefined => (wanted.has(element.name) ? element.id : undefined);
};

/** For each kind of value in the CIB, extracts the candidate from an element. */
const IN_CIB: Partial<Record<ValueKind, (element: Element) => string | undefined>> = {
  node: (element) => (element.name === 'node' ? element.get('uname') : undefined),
  resource: idOf('primitive', 'group', 'clone', 'master', 'bundle', 'template'),
  ticket: (element) => (element.name === 'ticket_state' ? element.id : element.get('ticket')),
  attribute: (element) => (element.name === 'nvpair' ? element.get('name') : undefined),
  rule: idOf('rule'),
  set: idOf('instance_attributes', 'meta_attributes', 'utilization', 'cluster_property_set'),
};

/** The shell completion candidates for a kind of value. */
export async function candidates(kind: ValueKind, env: ClientEnvironment): Promise<string[]> {
  const pick = IN_CIB[kind];
  if (pick) {
    const client = await openCib(env, 'completion');
    const { output } = await client.call({ operation: 'query' });
    await client.close();
    const names = [...(output?.walk() ?? [])].map(pick).filter((name) => name !== undefined);
    return [...new Set(names)].sort();
  }
  switch (kind) {
    case 'shadow':
      return readdirSync(dirname(shadowFile('x', env)))
        .filter((file) => file.startsWith('shadow.'))
        .map((file) => file.slice('shadow.'.length));
    case 'schema':
      return [...SCHEMAS];
    case 'section':
      return [...SECTIONS];
    case 'command':
      return Object.keys(TOOLS);
    default:
      return [];
  }
}

/** `metronome complete KIND` prints one candidate per line, and nothing if the CIB is unavailable. */
export async function runComplete(args: readonly string[], env: ClientEnvironment): Promise<number> {
  try {
    // Control characters would corrupt the terminal.
    const found = (await candidates(args[0] as ValueKind, env)).filter((name) => !/\p{C}/u.test(name));
    writeAll(1, found.map((name) => `${name}\n`).join(''));
    return 0;
  } catch {
    return 1;
  }
}
