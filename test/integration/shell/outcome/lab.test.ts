import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CRM } from '../../../harness/crm.js';
import { startLab } from '../../../harness/lab-shell.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../../harness/pty.js';

const { directory, env, sh } = await startLab(t, 2);
const gate = join(directory, 'gate');

writeFileSync(
  join(directory, 'Server'),
  `#!/bin/sh
state=${directory}/$OCF_RESOURCE_INSTANCE.$OCF_RESKEY_CRM_meta_on_node
case $1/$OCF_RESKEY_config in
  meta-data/*) echo '<resource-agent name="Server"><version>1.0</version><parameters><parameter name="config"><content type="string"/></parameter></parameters><actions><action name="stop" timeout="20s"/></actions></resource-agent>';;
  monitor/invalid) echo "ocf-exit-reason:$OCF_RESOURCE_INSTANCE/$OCF_RESKEY_CRM_meta_clone_max is invalid" >&2; exit 6;;
  monitor/absent) echo 'ocf-exit-reason:no such program' >&2; exit 5;;
  start/bad) echo 'line 12: unknown directive' >&2; exit 1;;
  start/stuck | stop/stuck | start/jammed) exit 1;;
  stop/jammed) cat ${gate}; exit 1;;
  start/slow*) cat ${gate}; touch "$state";;
  start/*) touch "$state";;
  monitor/sick) [ -e "$state" ] && [ $OCF_RESKEY_CRM_meta_on_node = node1 ] || exit 7;;
  stop/lazy) cat ${gate}; rm -f "$state";;
  stop/*) rm -f "$state";;
  monitor/*) [ -e "$state" ] || exit 7;;
esac
`,
  { mode: 0o755 },
);
t.match(
  await sh(`mkfifo ${gate}; mkdir $OCF_ROOT/resource.d/own; cp $T/Server $OCF_ROOT/resource.d/own
    crm configure primitive power stonith:fence_lab; crm configure op_defaults timeout=120s
    crm --follow configure primitive web ocf:own:Server params config=good op monitor interval=10s`),
  { status: 0, output: /monitor +web on node.: ok.*as planned/s },
);
const config = async (): Promise<string> => (await sh('crm_resource -r web -g config')).output.trim();

t.test('the failed restart of a stopped resource ends its trial', async (t) => {
  const create = 'crm -w configure primitive off ocf:own:Server params config=bad meta target-role=Stopped';
  t.match(await sh(`${create}; crm --rollback-on-failure resource restart off`), {
    status: 3,
    output: /off did not start.*The change was rolled back/s,
  });
  t.match(await sh('crm -w configure delete off'), { status: 0 });
});

t.test('a copy keeps its edits after their rollback, and the script ends there', async (t) => {
  const script = 'cib new a\\nconfigure set web.params.config bad\\ncib commit a\\ncib use\\nresource stop web\\n';
  t.match(await sh(`printf '${script}' | crm --rollback-on-failure`), {
    status: 3,
    output: /\| line 12: unknown directive.*rolled back, and the cluster has recovered/s,
  });
  t.equal(await config(), 'good');
  t.match(await sh('crm expect web started --timeout 0; crm cib log'), {
    status: 0,
    output: /rollback of .*start of web/,
  });
  t.match(await sh('crm cib plan a'), { status: 2, output: /\+ params config=bad/ });
  t.match(await sh('crm configure confirm'), { status: 1, output: /no change is awaiting/ });
});

t.test("a script's later commit may rely on a promotion that its first one causes", async (t) => {
  const script = `primitive db ocf:pacemaker:Stateful; clone dbs db meta promotable=true; commit
    primitive vip ocf:pacemaker:Dummy; colocation with-db inf: vip dbs:Promoted; commit`;
  const { status, output } = await sh(
    `crm --rollback-on-failure configure <<END\n${script.replaceAll('; ', '\n')}\nEND`,
  );
  t.equal(status, 0, output);
  t.match(await sh('crm expect vip started --timeout 0; crm -w configure delete vip db'), { status: 0 });
});

t.test('a resource that is installed on no node has failed', async (t) => {
  t.match(await sh('crm --rollback-on-failure configure primitive new ocf:own:Server params config=absent'), {
    status: 3,
    output: /probe of new on node., node.: Not installed: no such program.*rolled back/s,
  });
});

t.test('a new resource is refused if the probe that the cluster would run here rejects it', async (t) => {
  const deploy = (...lines: string[]) =>
    sh(`printf '%s\\n' 'rsc_template base ocf:own:Server params config=invalid' '${lines.join("' '")}' >$T/new.crm
      crm --rollback-on-failure --dry-run configure apply $T/new.crm type:alert >/dev/null 2>&1 || [ $? = 2 ]
      crm --rollback-on-failure configure apply $T/new.crm type:alert`);
  const revision = async (): Promise<string> => (await sh('crm cib log 1')).output;
  const before = await revision();
  t.match(await deploy('primitive odd @base', 'clone odds odd'), {
    status: 1,
    output: /the probe of odd on node1 reports an invalid configuration: odd\/2 is invalid; nothing was changed/,
  });
  t.equal(await revision(), before);
  const asReader = await sh(`crm configure role looks read xpath:/cib; crm configure acl_target nobody looks
    crm configure property enable-acl=true
    CIB_user=nobody crm --rollback-on-failure configure primitive odd ocf:own:Server params config=invalid
    crm configure property enable-acl=false`);
  t.match(asReader.output, /permission denied/i);
  t.notMatch(asReader.output, 'the probe of odd', 'no agent runs for a user who may not write');
  const elsewhere = 'location away odd resource-discovery=never -inf: node1';
  const ruled = 'params 2: rule #uname eq node2 config=good';
  t.match(await deploy(`primitive odd @base ${ruled}`, elsewhere), { status: 0, output: /is confirmed/ });
  await sh('crm -w configure delete away odd base');
});

t.test('a rollback leaves no monitor pending on the node where it failed', async (t) => {
  const { output } = await sh(`crm -w configure <<END
primitive m ocf:own:Server params config=sick op monitor interval=10s
location m-home m 100: node1
END
    crm --rollback-on-failure -o core.idle_timeout=60 resource move m node2 || crm status`);
  t.match(output, /monitor of m on node2.*the cluster has recovered/s);
  t.notMatch(output, 'Monitoring');
});

t.test('a resource that was failing all along does not count against a change', async (t) => {
  const script = `crm configure clone ms m; crm expect ms started --timeout 60s
    until crm get failures | grep -q node2; do :; done
    crm --follow node standby node1; crm node online node1; crm -w configure delete ms m`;
  t.match(await sh(script), { status: 0, output: /\(not counted\): monitor of m on node2/ });
});

const ON_TRIAL = 'crm status | grep -q Unconfirmed';

t.test('the cluster ends the stop before a deletion if its client dies', async (t) => {
  const { output } = await sh(`crm -w configure primitive old ocf:own:Server params config=lazy
    crm --rollback-on-failure configure delete old &
    exec 3>${gate}; kill -9 $!; exec 3>&-
    while ${ON_TRIAL}; do sleep 1; done
    crm expect old started --timeout 60s && crm cib log 1
    crm -w configure delete old & echo >${gate}; wait`);
  t.match(output, /rollback of \S+ its command has ended/);
});

t.test('apply takes a timer and a comment, and only its revision confirms its trial', async (t) => {
  const { output } = await sh(`crm configure show | sed s/config=good/config=slow/ >$T/slow.crm
    crm --rollback-on-failure configure apply $T/slow.crm --confirm 7 --comment 'release 42' &
    exec 3>${gate}; crm cib log; crm --follow configure apply $T/slow.crm || :
    crm configure confirm $(crm configure confirm 2>&1 | grep -o 'confirm [0-9.]*' | cut -c9-)
    exec 3>&-; wait`);
  t.match(output, /release 42.*another change is awaiting.*commit \S+ by \w+ confirmed.*another command has/s);
});

t.test('a safeguard lets a run confirm only its own trial', async (t) => {
  const script = (value: number) => `printf 'configure\\nproperty batch-limit=${value}\\ncommit confirm 5\\n`;
  await sh(`${script(7)}' | crm`);
  for (const safeguard of ['--if-plan 000000000000', '--no-interrupt', '--rollback-on-failure'])
    t.match(await sh(`crm ${safeguard} configure confirm`), { status: 1, output: /cannot cover/ }, safeguard);
  t.match(await sh('crm configure confirm'), { status: 0 });
  t.match(await sh(`${script(8)}confirm\\n' | crm --no-interrupt`), { status: 0, output: /confirmed/ });
  const removal = await sh(`crm -w configure primitive brief ocf:own:Server params config=good
    id=$(crm --dry-run configure delete brief 2>&1 | sed -n 's/^Plan id: \\([0-9a-f]*\\).*/\\1/p')
    printf 'configure\\ndelete brief\\ncommit confirm 5\\nconfirm\\n' | crm --if-plan $id`);
  t.match(removal, { status: 0, output: /confirmed/ }, 'a removal writes its trial twice');
  t.match(await sh('crm --no-interrupt cib dismiss all'), { status: 0 }, 'there is nothing to dismiss');
});

t.test('a signal rolls back', async (t) => {
  const { output } = await sh(`crm -w configure primitive tried ocf:own:Server params config=good
    crm --rollback-on-failure --soak 1h --probe 'touch $T/probed' configure set tried.params.config better &
    until [ -e $T/probed ]; do sleep 0.1; done; kill $!; wait $! || echo "status $?"; crm configure show tried`);
  t.match(output, /interrupted.*rolled back, and the cluster has recovered.*status 143.*config=good/s);
});

t.test('a probe may need several tries, and must then keep passing', async (t) => {
  const deploy = (probe: string, value: string) =>
    sh(`: >$T/runs; crm --rollback-on-failure --probe 'echo >>$T/runs; [ $(wc -l <$T/runs) ${probe} ]' \\
      --soak ${probe === '= 2' ? '1h' : '1s'} configure set tried.params.config ${value}`);
  t.match(await deploy('-gt 1', 'better'), { status: 0, output: /is confirmed/ });
  t.match(await deploy('= 2', 'worse'), { status: 3, output: /probe has failed during the soak.*rolled back/s });
});

t.test('a queued deploy is planned after the rollback of the trial that it has waited for', async (t) => {
  const { output } = await sh(`echo 'primitive tried ocf:own:Server params config=next' >$T/next.crm
    crm configure apply $T/next.crm type:alert --confirm
    crm --queue --rollback-on-failure configure apply - type:alert <$T/next.crm >$T/queued 2>&1 &
    until grep -q waiting $T/queued; do sleep 0.1; done; crm configure rollback; wait $!; cat $T/queued`);
  t.match(output, /was rolled back.*waiting for the end of the trial of commit.*config=next.*is confirmed/s);
});

t.test('the prompt follows a change until a key is pressed', { skip: !haveTerminals() && NO_TERMINALS }, async (t) => {
  const terminal = new Terminal([...CRM, 'lab', 'sh', 'node1', 'crm'], { env, cwd: directory, columns: 120 });
  t.teardown(() => terminal.close());
  await terminal.shows(/# $/);
  await terminal.dialogue(
    ['resource param web set config slower\r', /Restart +web.*This interrupts web.*\? $/s],
    ['y\r', /stop +web/],
    ['resource sta', /# resource sta/],
  );
  await sh(`echo >${gate}`);
  t.match(await terminal.shows(/as planned.\n.*# resource sta/), /\d\d:\d\d.* Change \S+ went as planned/);
  await terminal.dialogue(['tus web\r', /is running on[\s\S]*# $/]);
  t.match(await terminal.dialogue(['cib commit a mine\r', /\(y\/n\)\? $/]), /\+ params config=bad/);
  t.match(await terminal.dialogue(['y\r', /cib undo[\s\S]*# $/]), /unknown directive/);
  terminal.type('quit\r');
  await terminal.ended;
});

t.test('a probe that has never passed is no success, even if another command confirms', async (t) => {
  const { output } =
    await sh(`crm --rollback-on-failure --probe 'touch $T/tried; false' configure set tried.meta.priority 1 &
    until [ -e $T/tried ]; do sleep 0.1; done
    crm configure confirm $(crm configure confirm 2>&1 | grep -o 'confirm [0-9.]*' | cut -c9-)
    wait $! || echo "status $?"`);
  t.match(output, /before the probe passed.*status 3/s);
});

// These leave failures behind.
t.test('a repeated apply fails if a resource of its files crashes during the soak', async (t) => {
  const { output } = await sh(`crm configure show tried >$T/tried.crm
    crash='[ -e $T/crashed ] || { touch $T/crashed; crm_resource --fail -r tried -N $(crm_resource -QW -r tried); crm_resource --wait; }'
    crm --follow --soak 1s --probe "$crash" configure apply $T/tried.crm type:alert || echo "status $?"`);
  t.match(output, /failed during the soak: .* of tried.*status 3/s);
});

t.test('an outage that predates a deploy fails it, but causes no rollback', async (t) => {
  const { status, output } =
    await sh(`crm -w configure primitive down ocf:own:Server params config=bad 2>/dev/null || [ $? = 3 ]
    crm configure show down tried | sed s/config=next/config=last/ >$T/last.crm
    crm --rollback-on-failure configure apply $T/last.crm type:alert`);
  t.equal(status, 3);
  t.match(output, /has worked, but.*still not running: down.*The change is confirmed/s);
});

t.test('a rollback that would get a node fenced is recorded as failed', async (t) => {
  const create = 'configure primitive stuck ocf:own:Server params config=stuck op stop on-fail=block';
  const { output } = await sh(`crm --rollback-on-failure ${create} || crm status; stonith_admin --history '*'`);
  t.match(output, /its rollback has failed.*Failed rollbacks:.*could not be stopped/s);
  t.notMatch(output, /Unconfirmed|reboot of/);
});

t.test('so is one whose blocking stop has not failed yet', async (t) => {
  const { output } =
    await sh(`crm -w configure primitive jam ocf:own:Server params config=jammed meta target-role=Stopped
    echo 'primitive jam ocf:own:Server params config=jammed op stop on-fail=block' >$T/jam.crm
    crm --rollback-on-failure configure apply $T/jam.crm --end-operations type:alert >$T/jam.out 2>&1 &
    until grep -q 'but failed' $T/jam.out; do sleep 0.1; done
    crm configure confirm || :; echo >${gate}; wait $! || cat $T/jam.out; stonith_admin --history '*'`);
  t.match(output, /its rollback has failed.*blocked, and may still run: jam/s);
  t.notMatch(output, /reboot of/);
});

t.test('so is one that would stop a resource in maintenance mode', async (t) => {
  const { output } = await sh(`printf 'configure\\nrename tried renamed\\ncommit confirm 5\\n' | crm --force
    crm expect renamed started --timeout 60s; crm resource maintenance renamed on
    crm configure rollback || ls $T/renamed.*`);
  t.match(output, /in maintenance mode, and would be stopped: renamed on node.*renamed\.node/s);
});
