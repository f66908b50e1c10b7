/** The library on a cluster that Debian's Pacemaker runs. */
import t from 'tap';
import { inNamespace } from '../harness/namespace.js';
import { ClientCluster } from './clients/cluster.js';

const programOf = (body: string): string => `${process.execPath} --no-warnings --input-type=module <<'END'
const { open } = await import('/run/metronome-tools/library/index.js');
const cluster = await open();
const transaction = await cluster.transaction();
const changed = async (...words) => (await cluster.run(words)).changed;
${body}
await cluster.close();
END`;

const CASES: readonly (readonly [title: string, setup: string, body: string, output: string])[] = [
  [
    'tables and XPath',
    'true',
    `const [{ node }] = await cluster.get('resources', 'a');
    console.log((await cluster.get('nodes')).length, node, (await cluster.xpath('//group')).length);`,
    '3 node1 1',
  ],
  [
    'a plan, a safeguard and a commit',
    'true',
    `await transaction.set('a.params.size', 2);
    const { impact, plan_id: ifPlan } = await transaction.plan();
    const { code } = await transaction.commit({ noInterrupt: true }).catch((error) => error);
    console.log(impact.effects[0].what, code, (await transaction.commit({ ifPlan })).changed);`,
    'Restart refused true',
  ],
  [
    'a cleanup changes something only if its resource has failed',
    'fail g2 node3',
    `console.log(await changed('resource', 'cleanup', 't'), await changed('resource', 'cleanup', 'g1'));`,
    'false true',
  ],
];

if (inNamespace(['corosync', 'pacemakerd', 'sshd', 'crm'])) {
  const cluster = new ClientCluster();
  try {
    await cluster.start();
    for (const [title, setup, body, expected] of CASES) {
      // ` => ` separates the setup from the command.
      const { output } = await cluster.observe(`${setup} => ${programOf(body).replaceAll(' => ', '=>')}`, 'ours');
      t.equal(output.trim(), expected, title);
    }
  } finally {
    cluster.end();
  }
}
