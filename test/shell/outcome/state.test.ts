/** A verdict confirms a state: nothing is down because of the change, its values are in effect, and it was watched. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Element } from '../../../cib/xml/element.js';
import { type Caller, onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';

const DUMMY = 'ocf:pacemaker:Dummy';
const SITE = `
  node n1 utilization memory=10
  node n2 utilization memory=10
  property placement-strategy=utilization
  primitive db ${DUMMY} params fake=1 utilization memory=1 op monitor interval=2s
  primitive ip ${DUMMY}
  primitive app ${DUMMY} op monitor interval=2s
  group web ip app
  order db-first db web
  primitive copy ${DUMMY}
  clone copies copy
  primitive pg ocf:pacemaker:Stateful
  clone pgs pg meta promotable=true
  location pg-primary pgs role=Promoted 100: n1
  primitive pool ${DUMMY}
  colocation pool-with-pg inf: pool pgs:Promoted
  primitive pinned ${DUMMY}
  location pin pinned -inf: n2
`.replaceAll(/node (n\d)/g, 'node $1: $1');

async function site(t: Test) {
  const home = t.testdir();
  const cluster = new SteppedCluster(home, onlineCib({}));
  const file = join(home, 'site.crm');
  const load = (options: string, text: string, caller?: Caller) => {
    writeFileSync(file, `${text.replaceAll(/^ +/gm, '')}\n`);
    return cluster.run(`crm ${options} configure load update ${file}`, caller);
  };
  t.match(await load('-F -w', SITE), { status: 0 }, 'set-up');
  /** A colleague runs these lines at the sleeps of a command, by their number. */
  const meanwhile = (lines: Record<number, string>): Caller => {
    let sleeps = 0;
    return {
      async step(kind) {
        const line = kind === 'sleep' && lines[++sleeps];
        if (line) t.match(await cluster.run(`crm ${line}`), { status: 0 }, line);
      },
    };
  };
  return { cluster, load, meanwhile };
}

const FAULTS = [
  ['configure location net db rule -inf: not_defined pingdd', /db, ip, app/, /not_defined pingdd/],
  ['configure location net app rule -inf: defined #uname', /app/, /constraint net/],
  ['configure location net copies rule -inf: not_defined pingdd', /copy/, /not_defined pingdd/],
  ['configure location net pgs rule role=Promoted -inf: not_defined pingdd', /pg|pool/, /can be promoted/],
  ['configure location off pinned -inf: n1', /pinned/, /constraint off/],
  ['configure set db.utilization.memory 60', /db, ip, app/, /insufficient capacity/],
] as const;

const DISABLED_GUEST = `configure primitive vm ${DUMMY} meta remote-node=guest target-role=Stopped`;

for (const [line, down, cause] of FAULTS)
  for (const setting of ['', 'node standby n2', DISABLED_GUEST]) {
    t.test(`${line} fails${setting && `, also after ${setting}`}`, async (t) => {
      const { cluster } = await site(t);
      if (setting) t.match(await cluster.run(`crm -w ${setting}`), { status: 0 });
      const before = cluster.configuration;
      const refused = await cluster.run(`crm --rollback-on-failure ${line}`);
      t.match(refused, { status: 1, output: /refuses a change that would leave .* down; nothing was changed/ });
      t.match(refused.output, cause);
      t.equal(cluster.configuration, before);
      const { status, output } = await cluster.run(`crm --follow ${line}`);
      t.equal(status, 3);
      t.match(/was written, but failed.*/s.exec(output)?.[0], down);
    });
  }

for (const lines of [
  ['resource stop db'],
  ['resource stop ip'],
  ['resource stop pgs'],
  ['resource demote pgs'],
  ['configure order any Mandatory: [ db copies ] pinned', 'resource stop db', 'resource stop copies'],
  ['configure order primary-first Mandatory: pgs:promote pinned:start', 'resource demote pgs'],
  ['configure colocation primary-with inf: pgs:Promoted pinned', 'resource stop pinned'],
  ['configure colocation last-with inf: app pinned', 'resource stop pinned'],
  ['configure set copies.meta.clone-min 2', 'configure order both copies pinned', 'node standby n2'],
  ['configure order any Mandatory: [ pool pinned ] db', 'node standby n1'],
  ['resource ban pinned n1'],
  ['node standby n1'],
  ['node standby n1', 'node standby n2'],
  ['resource ban db n1', 'resource ban db n2'],
  ['configure property stop-all-resources=true'],
  ['configure set copies.meta.clone-max 0'],
  ['configure location night db rule -inf: date lt 2999-01-01'],
  ['node standby n2', 'configure location off db -inf: n1'],
  ['configure rename db base'],
])
  t.test(`what ${lines.join('; ')} stops is no failure`, async (t) => {
    const { cluster } = await site(t);
    for (const line of lines)
      t.match(await cluster.run(`crm -F --follow ${line}`), { status: 0, output: /went as planned/ }, line);
  });

t.test('a ticket that the cluster has never had is no reason to stop a running service', async (t) => {
  const { cluster } = await site(t);
  t.match(await cluster.run('crm -F --follow configure rsc_ticket held site: db'), {
    status: 3,
    output: /not running: db/,
  });
});

for (const rule of ['not_defined pingdd or date lt 2000-01-01', 'date gt 2000-01-01'])
  t.test(`the rule ${rule} never ends`, async (t) => {
    const { cluster } = await site(t);
    t.match(await cluster.run(`crm --follow configure location net db rule -inf: ${rule}`), { status: 3 });
  });

t.test('a trial of a new resource that fits nowhere is refused', async (t) => {
  const { load } = await site(t);
  t.match(await load('--rollback-on-failure', `primitive big ${DUMMY} utilization memory=60`), {
    status: 1,
    output: /would leave big down.*insufficient capacity/s,
  });
});

t.test('a move to a node in standby names the standby', async (t) => {
  const { cluster } = await site(t);
  await cluster.run('crm -w node standby n2');
  for (const option of ['-w', '--follow'])
    t.match((await cluster.run(`crm ${option} resource move db n2`)).output, /db cannot run on n2: in standby/);
});

t.test('a service needs a group whose last member is stopped', async (t) => {
  const { cluster } = await site(t);
  for (const line of ['configure order web-first web pinned', 'resource stop app']) await cluster.run(`crm -w ${line}`);
  t.match((await cluster.run('crm get services pinned')).output, /^pinned\tdown\t.*needs:web/);
});

t.test('a node in maintenance mode does not excuse a rule against every primary', async (t) => {
  const { cluster } = await site(t);
  await cluster.run('crm -w node maintenance n2');
  const line = 'configure location net pgs rule role=Promoted -inf: not_defined pingdd';
  t.match(await cluster.run(`crm --follow ${line}`), { status: 3, output: /not promoted: pg/ });
});

t.test('a node in standby does not excuse a group that is too large for it', async (t) => {
  const { cluster } = await site(t);
  for (const line of ['node standby n2', 'configure set ip.utilization.memory 4']) await cluster.run(`crm -w ${line}`);
  t.match(await cluster.run('crm --follow configure set app.utilization.memory 8'), { status: 3 });
});

t.test('a new clone fails if a rule forbids its promotion', async (t) => {
  const { load } = await site(t);
  const clone = 'primitive barred ocf:pacemaker:Stateful\nclone barreds barred meta promotable=true';
  const rule = 'location net barreds rule role=Promoted -inf: not_defined pingdd';
  t.match(await load('--follow', `${clone}\n${rule}`), { status: 3, output: /not promoted: barred/ });
});

t.test('a resource that may run only on a disabled guest waits for it, whatever its attributes', async (t) => {
  const { cluster, load } = await site(t);
  await cluster.run(`crm -w ${DISABLED_GUEST}`);
  const bans = ['n1', 'n2'].map((node) => `location not-${node} inside -inf: ${node}`);
  const lines = [`primitive inside ${DUMMY}`, ...bans, 'location net inside rule -inf: not_defined pingd'];
  t.match(await load('--follow', lines.join('\n')), { status: 0 });
});

t.test('a standby does not excuse a rule of the same change', async (t) => {
  const { load } = await site(t);
  const change = 'node n2: n2 attributes standby=on utilization memory=10\nlocation net db rule -inf: not_defined x';
  t.match(await load('--follow', change), { status: 3, output: /not running: db/ });
});

for (const id of ['db', 'fresh'])
  t.test(`a new agent gets the time to set the attribute that ${id} needs`, async (t) => {
    const { cluster, load } = await site(t);
    const pair = new Element('nvpair', { id: 'link', name: 'link', value: '1' });
    const set = new Element('instance_attributes', { id: 'status-n1' }, [pair]);
    const input = new Element('node_state', { id: 'n1' }, [new Element('transient_attributes', { id: 'n1' }, [set])]);
    let idleSleeps = 0;
    const step = async (kind: string) => {
      if (kind === 'sleep' && cluster.isIdle && ++idleSleeps === 10)
        await cluster.call({ operation: 'modify', section: 'status', input });
    };
    const change = `primitive watch ${DUMMY}\nlocation here watch inf: n1\nprimitive fresh ${DUMMY}\nlocation net ${id} rule -inf: not_defined link`;
    t.match(
      await load('--rollback-on-failure', change),
      { output: /Protocol not supported/ },
      'only the trial is missing',
    );
    const { status, output } = await load('--follow', change, { step });
    t.equal(status, 0, output);
    t.ok(idleSleeps >= 10 && cluster.running.has(`${id}@n1`));
  });

t.test('an unfinished copy may be cloned', async (t) => {
  const { cluster } = await site(t);
  t.match(await cluster.run('crm --follow configure copy db db2'), { status: 0 });
  t.match(await cluster.run('crm --follow configure clone db2s db2'), { status: 0 });
});

const SET = 'configure set db.params.fake 2';
const CREATE = `configure primitive new ${DUMMY} params fake=1`;
const ADD = 'configure modgroup web add pinned';

for (const [change, colleague, lost] of [
  [SET, 'configure set db.params.fake 1', 'db'],
  [SET, 'configure set db.params.fake 3', 'db'],
  [SET, 'configure unset db.params.fake', 'db'],
  [SET, 'configure set db.params.state x'],
  [SET, 'configure set db.meta.priority 1'],
  [SET, 'configure property batch-limit=5'],
  [SET, 'resource stop db'],
  [SET, '-F configure rename ip address'],
  [CREATE, 'configure set new.params.fake 2', 'new'],
  [CREATE, '-F configure delete new', 'new'],
  [CREATE, 'configure set new.meta.priority 1'],
  [CREATE, 'configure set new.params.state x'],
  [CREATE, 'configure location home new 5: n1'],
  [CREATE, 'configure modgroup web add new'],
  [ADD, 'configure modgroup web remove pinned', 'web'],
  [ADD, 'configure modgroup web add pool before ip'],
  ['configure delete pin', 'configure location pin pinned -inf: n2', 'pin'],
  ['configure delete pinned', `configure primitive fresh ${DUMMY} params fake=9`],
  ['resource stop db', 'resource start db', 'db'],
] as const)
  t.test(`${change}, and then ${colleague}`, async (t) => {
    const { cluster, meanwhile } = await site(t);
    const { status, output } = await cluster.run(`crm -F --soak 10s ${change}`, meanwhile({ 12: colleague }));
    if (!lost) return void t.equal(status, 0, output);
    t.equal(status, 3);
    t.match(output, new RegExp(`overwritten by 0\\.${cluster.root.get('epoch')}\\.\\d+: .*\\b${lost}\\b`));
  });

for (const [suspend, resume] of [
  ['maintenance on', 'maintenance off'],
  ['resource maintenance db on', 'resource maintenance db off'],
  ['node maintenance n1', 'node ready n1'],
  ['configure set db.monitor.enabled false', 'configure set db.monitor.enabled true'],
] as const)
  t.test(`a soak does not count the time after ${suspend}`, async (t) => {
    const { cluster, meanwhile } = await site(t);
    await cluster.run('crm -w resource move db n1');
    const soak = (value: number, lines: Record<number, string>) =>
      cluster.run(`crm -o core.idle_timeout=100 --soak 10s configure set db.params.fake ${value}`, meanwhile(lines));
    t.match(await soak(2, { 20: suspend, 90: resume }), { status: 0, output: /soak is paused while db/ });
    t.match(await soak(3, { 20: suspend }), { status: 3, output: /the soak has not ended, since db/ });
  });

t.test('a resource without a monitor soaks in maintenance mode, and so does a change that begins it', async (t) => {
  const { cluster, meanwhile } = await site(t);
  const caller = meanwhile({ 20: 'resource maintenance pinned on' });
  t.match(await cluster.run('crm --soak 10s configure set pinned.params.fake 2', caller), { status: 0 });
  t.match(await cluster.run('crm --soak 10s resource maintenance db on'), { status: 0 });
  await cluster.run('crm -w configure monitor copy 2s');
  t.match(await cluster.run('crm -o core.idle_timeout=30 --soak 10s node maintenance n2'), { status: 0 });
});

t.test('a restart that maintenance mode has forestalled is not confirmed', async (t) => {
  const { cluster, meanwhile } = await site(t);
  t.match(await cluster.run(`crm --follow ${SET}`, meanwhile({ 1: 'maintenance on' })), {
    status: 3,
    output: /db became unmanaged before its planned action/,
  });
});

t.test('the verdict names a node that was fenced meanwhile', async (t) => {
  const { cluster } = await site(t);
  const status = cluster.root.child('status') as Element;
  const step = async (kind: string) => {
    if (kind === 'sleep' && !status.child('fenced_boot'))
      status.append(new Element('fenced_boot', { id: 'n2', 'boot-id': 'old' }));
  };
  t.match(await cluster.run(`crm --follow ${SET}`, { step }), { status: 0, output: /n2 was fenced meanwhile/ });
  t.notMatch((await cluster.run('crm --follow configure set db.params.fake 3')).output, /fenced/);
});
