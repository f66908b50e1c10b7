/** pg_receivewal follows its slot through failovers under load, and a restore from its files has every row. */
import t from 'tap';
import { Database } from './postgresql/database.js';
import { addressOf, asPostgres, Lab, NODES, REQUIREMENTS } from './postgresql/lab.js';

const FAILOVERS = 10;
const PORT = 6000;
const HOST = 'node3';
const SERVER = `-d 'host=${NODES.map(addressOf).join(',')} port=${PORT} user=postgres target_session_attrs=read-write'`;
const BULK = "INSERT INTO bulk SELECT repeat('x', 1000) FROM generate_series(1, 300)";
const HAS_SLOT = "SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'backup' AND restart_lsn IS NOT NULL";

t.test(`${FAILOVERS} failovers`, REQUIREMENTS, async (t) => {
  const lab = new Lab();
  t.teardown(() => lab.end());
  await lab.start();
  const database = new Database(lab, 'db', PORT, []);
  const { home, clone } = database;
  t.teardown(async () => t.passing() || t.comment(await database.diagnosis()));
  await database.create();
  t.comment(await database.sql('node1', 'SHOW server_version', 'CREATE TABLE bulk (text text)'));
  await lab.configure("crm resource param db set pg_hba 'host replication postgres all trust'");
  await lab.until(HOST, asPostgres(`pg_receivewal ${SERVER} -S backup --create-slot && echo created`), /created/);
  const receiver = `while :; do pg_receivewal ${SERVER} -S backup -n -D ${home}/archive 2>> ${home}/log || sleep 1; done`;
  void lab.attempt(HOST, asPostgres(receiver));
  void lab.attempt(HOST, `while :; do timeout 10 ${database.psql([BULK])} || true; sleep 0.5; done 2> /dev/null`);
  await database.startWriting();
  await lab.until(HOST, `ls ${home}/archive`, /partial/);
  await lab.run(HOST, asPostgres(`pg_basebackup ${SERVER} -c fast -X none --no-sync -D ${home}/backup`));

  let primary = 'node1';
  for (let count = 1; count <= FAILOVERS; count++) {
    for (const node of NODES) {
      await lab.until('client', database.psql([HAS_SLOT], node), /^1$/m);
      await database.publishes(node, 'master-db', /value="\d{3}/);
    }
    if (count % 2 === 1) await lab.run(primary, `kill -KILL ${database.postmaster}`);
    await lab.configure(`crm --force configure location away ${clone} role=Promoted -inf: ${primary}`);
    const { address } = await database.writesResume(count);
    await lab.configure('crm --force configure delete away');
    primary = NODES.find((node) => addressOf(node) === address) as string;
    await lab.until('client', database.psql([`${HAS_SLOT} AND active`]), /^1$/m);
    t.pass(`${primary} has taken over, with the slot`);
  }

  const { acknowledged, lost } = await database.lostRows();
  t.same(lost, [], `none of ${acknowledged.length} rows is lost`);
  const last = (await database.sql(undefined, 'SELECT pg_walfile_name(pg_switch_wal())')).trim();
  await lab.until(HOST, `ls ${home}/archive`, new RegExp(`^${last}$`, 'm'));
  const options = `-p ${PORT + 1} -c hot_standby=off -c restore_command='cp ${home}/archive/%f %p'`;
  const restore = `cd ${home}/backup; rm -f standby.signal; touch recovery.signal; pg_ctl start -D . -l ../restore.log -o "${options}"`;
  await lab.run(HOST, asPostgres(restore));
  const select = `psql -h /run/postgresql -p ${PORT + 1} -XAt -c 'SELECT id FROM writes' -c 'TABLE past'`;
  const restored = (await lab.until(HOST, asPostgres(select), /^kept$/m)).split('\n');
  t.same(
    acknowledged.filter((row) => !restored.includes(row)),
    [],
    'the received WAL has no gap',
  );

  await database.sql(undefined, "SELECT pg_create_physical_replication_slot('unused')");
  const unused = "SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'unused'";
  for (const node of NODES) await lab.until('client', database.psql([unused], node), /^1$/m);
  await database.sql(undefined, "SELECT pg_drop_replication_slot('unused')");
  for (const node of NODES) await lab.until('client', database.psql([unused], node), /^0$/m);
  t.pass('the copies go with their original');
});
