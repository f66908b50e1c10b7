/** A resource that gets its own copy of shared operations has the same operations as before, and so has every other. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { resourcesIn, resourceView } from '../../../../cib/view/view.js';
import type { Element } from '../../../../cib/xml/element.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { checkOperations } from '../../../../lib/agents/check.js';
import { parseMetadata } from '../../../../lib/agents/parse-metadata.js';
import { cibWith } from '../../../harness/cib.js';
import { pcs } from '../../../harness/pcs.js';
import { bench } from '../../../shell/harness.js';

const OWNER = 'primitive a ocf:x:a operations $id=ops op monitor interval=10s timeout=30s';
const REFERRING = 'rsc_template t ocf:x:t operations $id-ref=ops';
const WITH_BOTH = `${REFERRING} op stop timeout=9s`;
const USERS = ['primitive b @t', 'primitive c @t op start timeout=8s'];
const TRACE_OWNER = 'resource trace a monitor';
const LINK =
  'xml <primitive id="b" class="lsb" type="b"><operations id="more" id-ref="ops"><op id="o" name="stop" interval="0" timeout="9s"/></operations></primitive>';

interface Case {
  readonly given: readonly string[];
  readonly command: string;
  /** The name and timeout of each primitive's operations afterwards. */
  readonly expected: Readonly<Record<string, readonly string[]>>;
}

const CASES: Readonly<Record<string, Case>> = {
  'a template refers to the edited list': {
    given: [REFERRING, ...USERS],
    command: TRACE_OWNER,
    expected: { b: ['monitor 30s'], c: ['start 8s'] },
  },
  'that template has operations too': {
    given: [WITH_BOTH, ...USERS],
    command: TRACE_OWNER,
    expected: { b: ['monitor 30s'], c: ['start 8s', 'stop 9s'] },
  },
  'a primitive of that template is edited': {
    given: [WITH_BOTH, ...USERS],
    command: 'configure set b.monitor.timeout 40s',
    expected: { b: ['monitor 40s'], c: ['start 8s', 'stop 9s'] },
  },
  'that template is edited': {
    given: [WITH_BOTH, ...USERS],
    command: 'configure set t.monitor.timeout 40s',
    expected: { b: ['monitor 40s'], c: ['start 8s', 'stop 9s'] },
  },
  "a reference hides a template's operations": {
    given: ['rsc_template t ocf:x:t op stop timeout=9s', 'primitive b @t operations $id-ref=ops'],
    command: TRACE_OWNER,
    expected: { b: ['monitor 30s'] },
  },
  'a list with a reference is referred to': {
    given: [LINK, 'primitive c lsb:c operations $id-ref=more'],
    command: TRACE_OWNER,
    expected: { b: ['monitor 30s'], c: ['stop 9s'] },
  },
};

/** Omits the operations that have neither an interval nor a timeout, and so no effect. */
const operationsOf = (primitive: Element): string[] =>
  resourceView(primitive)
    .operations.filter(({ element, intervalMs }) => intervalMs > 0 || element.has('timeout'))
    .map(({ name, element }) => `${name} ${element.get('timeout')}${element.children.length > 0 ? ' traced' : ''}`);

for (const [name, { given, command, expected }] of Object.entries(CASES))
  t.test(name, async (t) => {
    const { run, output, session } = bench(t.testdir(), { cib: cibWith({}), options: { force: true } });
    t.ok(await run('configure', OWNER, ...given, 'commit', 'up', command), output());
    const workspace = await session.workspace();
    for (const [id, operations] of Object.entries(expected))
      t.strictSame(operationsOf(workspace.findResource(id)?.element as Element), operations, id);
  });

t.test('an operation that only hides those of a template gives way, and is no mistake', async (t) => {
  const file = join(t.testdir(), 'cib.xml');
  const hiding = '<op id="m" name="monitor" interval="0"/><op id="s" name="stop" interval="0"/>';
  const hidden = '<op id="tm" name="monitor" interval="10s"/><op id="ts" name="stop" interval="0" timeout="30s"/>';
  const resources = `<template id="t" class="lsb" type="t"><operations>${hidden}</operations></template>
    <primitive id="b" template="t"><operations>${hiding}</operations></primitive>`;
  const [view] = resourcesIn(parseXml(cibWith({ resources }))).filter(({ id }) => id === 'b');
  const metadata = parseMetadata(
    '<resource-agent name="t"><actions><action name="monitor"/><action name="stop"/></actions></resource-agent>',
  );
  t.same(view && checkOperations(view, metadata, false), []);
  writeFileSync(file, cibWith({ resources }));
  for (const words of ['stop timeout=50s', 'monitor interval=20s'])
    t.match(await pcs(`-f ${file} resource op add b ${words}`), { code: 0 }, words);
  t.equal(readFileSync(file, 'utf8').split('<primitive')[1]?.match(/<op /g)?.length, 2);
});
