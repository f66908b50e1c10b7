import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tap';
import { primitive } from '../../harness/cib.js';
import { onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';

/** `web` starts after `db`, and `other` depends on nothing. */
export const shop = (t: Test): SteppedCluster =>
  new SteppedCluster(
    t.testdir(),
    onlineCib({
      resources: ['db', 'web', 'other'].map((id) => primitive(id)).join(''),
      constraints: [
        '<rsc_order id="db-first" first="db" then="web"/>',
        ...['db', 'web', 'other'].map((id) => `<rsc_location id="${id}-home" rsc="${id}" node="n1" score="10"/>`),
      ].join(''),
    }),
  );

export const DUMMY = 'ocf:pacemaker:Dummy';

/**
 * An idle cluster with these statements.
 * @param lines are run afterwards: those of a tool as they are, and others with `crm -w`
 */
export async function deployed(t: Test, statements: readonly string[], lines: readonly string[] = []) {
  const home = t.testdir();
  const cluster = new SteppedCluster(home, onlineCib({}));
  const file = join(home, 'site.crm');
  const load = (options: string, more: readonly string[]) => {
    writeFileSync(file, `${more.join('\n')}\n`);
    return cluster.run(`crm ${options} configure load update ${file}`);
  };
  t.match(await load('-F -w', statements), { status: 0 }, 'set-up');
  for (const line of lines)
    t.match(await cluster.run(line.startsWith('crm_') ? line : `crm -w ${line}`), { status: 0 }, line);
  return { cluster, load };
}
