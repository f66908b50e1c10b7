import t from 'tap';
import { NOT_PROBED, readinessPlan, replicatedServices, unready } from '../../../lib/patching/replicas/readiness.js';
import { pairs } from '../../harness/cib.js';
import { DATABASE, World } from './world.js';

type Values = Record<string, string | number>;

/** The primary is on a, and its replica on b. */
function servicesWith(agent: string, attributes: Values = {}, parameters: Values = {}) {
  const resources = DATABASE.replace(/type="\w+"/, `type="${agent}"`).replace(
    '</primitive>',
    `${pairs('instance_attributes', 'params', parameters)}$&`,
  );
  return replicatedServices(
    new World({ nodes: { a: { 'master-db': 20_000 }, b: { 'master-db': 1, ...attributes } }, resources }).cluster,
  );
}

t.test("each agent's replication state in the CIB", async (t) => {
  for (const [agent, attributes, isReady, parameters] of [
    ['drbd', { 'master-db': 10_000 }, true],
    ['drbd', { 'master-db': 1000 }, false],
    ['drbd', { 'master-db': 10 }, false],
    ['drbd', { 'master-db': 9999 }, true],
    ['drbd', { 'master-db': 3 }, false, { adjust_master_score: '1 2 3 4' }],
    ['drbd', { 'master-db': 75 }, true, { adjust_master_score: '0 5 10 75' }],
    ['mysql', { readable: 1 }, true],
    ['mysql', {}, false],
    ['mysql', { readable: 1, own: 0 }, false, { reader_attribute: 'own' }],
    ['pgsql', { 'db-data-status': 'STREAMING|SYNC' }, true],
    ['pgsql', { 'db-data-status': 'CATCHUP|ASYNC' }, false],
  ] as const) {
    t.equal(
      !unready(servicesWith(agent, attributes, parameters), NOT_PROBED),
      isReady,
      `${agent} ${JSON.stringify(attributes)}`,
    );
  }
});

t.test("the server's answer overrides the reader attribute, and a readiness command both", async (t) => {
  const services = servicesWith('mysql', { readable: 1 });
  const judge = (status: number, output: string, commands = new Map<string, string>()) =>
    unready(services, { commands, results: new Map([['db on b', { status, output }]]) }) ?? 'ready';
  const answer = (io: string, sql: string, lag: string) =>
    ` Slave_IO_Running: ${io}\n Slave_SQL_Running: ${sql}\n Seconds_Behind_Master: ${lag}\n`;
  t.equal(judge(0, answer('Yes', 'Yes', '0')), 'ready');
  t.match(judge(0, answer('Connecting', 'Yes', 'NULL')), 'IO thread is not running');
  t.match(judge(0, answer('Yes', 'No', 'NULL')), 'SQL thread is not running');
  t.match(judge(0, answer('Yes', 'Yes', '600')), 'behind');
  t.match(judge(0, answer('Yes', 'Yes', '0') + answer('Yes', 'Yes', '600')), 'behind', 'in a second channel');
  t.match(judge(0, ''), 'not configured');
  const commands = new Map([['db', 'check']]);
  t.equal(judge(0, '', commands), 'ready');
  t.match(judge(3, 'lagging\n', commands), 'exited with 3 (lagging)');
  t.match(unready(services, { ...NOT_PROBED, commands }), 'could not be run');
});

t.test('the plan names the check, and warns where a run needs help', async (t) => {
  for (const [agent, text, parameters] of [
    ['drbd', /^db: a replica is ready if its promotion score is 10000; scores: a 20000, b 1$/],
    ['pgsqlms', /add --ready 'db=COMMAND'/],
    ['pgsqlms', /b 1$/, { maxlag: 1000 }],
    ['pgsql', /PGSQL\.lock/],
    ['SAPHana', /AUTOMATED_REGISTER/],
    ['SAPHana', /b 1$/, { AUTOMATED_REGISTER: 'true' }],
    ['mariadb', /scores only the primary/],
  ] as const) {
    t.match(readinessPlan(servicesWith(agent, {}, parameters), new Map()).join('\n'), text);
  }
});
