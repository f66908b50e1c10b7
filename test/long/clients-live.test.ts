/** Debian's crmsh and pcs, then ours, from the same state of one Pacemaker cluster. See docs/design/comparisons.md. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { inNamespace } from '../harness/namespace.js';
import { repository } from '../harness/repository.js';
import { ClientCluster } from './clients/cluster.js';
import { DELIBERATE } from './clients/deliberate.js';
import { without } from './clients/facts.js';

const CASES = readFileSync(join(repository(import.meta.dirname), 'test/long/clients/cases.txt'), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'));
const SELECTED = CASES.filter((line) => new RegExp(process.env['CLIENT_CASES'] ?? '').test(line));

if (inNamespace(['corosync', 'pacemakerd', 'sshd', 'crm', 'pcs'])) {
  t.same(without(Object.keys(DELIBERATE), CASES), [], 'each deliberate difference has a case');
  t.ok(SELECTED.length > 0, 'cases are selected');
  const cluster = new ClientCluster();
  try {
    await cluster.start();
    for (const line of SELECTED) {
      const theirs = await cluster.observe(line, 'theirs');
      const ours = await cluster.observe(line, 'ours');
      const { reason, ...expected } = DELIBERATE[line] ?? { reason: undefined, onlyTheirs: [], onlyOurs: [] };
      const found = { onlyTheirs: without(theirs.facts, ours.facts), onlyOurs: without(ours.facts, theirs.facts) };
      t.strictSame(found, expected, reason ? `${line} (differs: ${reason})` : line, {
        theirs: theirs.output,
        ours: ours.output,
      });
    }
  } finally {
    cluster.end();
  }
}
