import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { startLab } from '../../../harness/lab-shell.js';

const { directory, sh } = await startLab(t, 2);

// An action waits while the file gate.RESOURCE.ACTION exists.
writeFileSync(
  join(directory, 'Gated'),
  `#!/bin/sh
id=\${OCF_RESOURCE_INSTANCE%%:*} action=$1
state=${directory}/$id.$OCF_RESKEY_CRM_meta_on_node
[ $1/\${OCF_RESKEY_CRM_meta_interval:-0} != monitor/0 ] || action=probe
[ $1 != notify ] || action=$OCF_RESKEY_CRM_meta_notify_type
while [ -e ${directory}/gate.$id.$action ]; do touch ${directory}/begun.$id.$action; sleep 0.1; done
case $1 in
  meta-data) echo '<resource-agent name="Gated"><version>1.0</version><parameters/><actions><action name="notify" timeout="20s"/></actions></resource-agent>';;
  start) [ $id != bad ] && touch $state;;
  stop) rm -f $state;;
  monitor) [ -e $state ] || exit 7;;
esac
`,
  { mode: 0o755 },
);
t.match(
  await sh(`mkdir $OCF_ROOT/resource.d/own; cp $T/Gated $OCF_ROOT/resource.d/own; crm -F -w configure <<END
property load-threshold=0% node-action-limit=8
op_defaults timeout=300s
rsc_defaults resource-stickiness=100
primitive power stonith:fence_lab
primitive web ocf:own:Gated
primitive mail ocf:own:Gated
primitive old ocf:own:Gated
primitive erp ocf:own:Gated meta target-role=Stopped
primitive report ocf:own:Gated meta target-role=Stopped
primitive spare ocf:own:Gated meta target-role=Stopped
primitive export ocf:own:Gated
primitive db ocf:own:Gated
clone dbs db meta notify=true target-role=Stopped
order report-after-erp Mandatory: erp report
order mail-after-erp Optional: erp mail
order export-after-erp Mandatory: erp export
END`),
  { status: 0 },
);

const CRM = 'crm -o core.idle_timeout=30';
const hold = (action: string): string => `touch $T/gate.${action}`;
const begun = (action: string): string => `until [ -e $T/begun.${action} ]; do sleep 0.1; done`;
const release = () => sh('rm -f $T/gate.*; crm_resource --wait; rm -f $T/begun.*');

t.test('during a slow start', async (t) => {
  t.teardown(release);
  await sh(`${hold('erp.start')}; crm resource start erp; ${begun('erp.start')}
    until crm status | grep -q Starting; do sleep 0.1; done`);
  t.match(
    (await sh('crm --dry-run resource start report')).output,
    /waits for the running start of erp on node. \(timeout 5m\)/,
  );
  t.notMatch((await sh('crm -F --dry-run resource move web')).output, 'waits for');
  for (const command of ['resource move web', 'resource restart web', 'resource refresh web', 'configure delete old'])
    t.notMatch((await sh(`${CRM} -F --follow ${command}`)).output, /time ran out|ERROR/, command);
  t.match(await sh(`${CRM} resource restart spare`), { status: 0 }, 'a stopped one restarts');
  t.match(await sh(`${CRM} --rollback-on-failure configure primitive bad ocf:own:Gated`), {
    status: 3,
    output: /start of bad.*rolled back, and the cluster has recovered/s,
  });
  t.match(await sh(`${CRM} configure delete export`), { status: 0 }, 'a resource that was about to start is deleted');
  t.match(
    await sh('crm -o core.idle_timeout=5 --follow resource start report'),
    { status: 3, output: /time ran out.*Waiting for start of erp/s },
    'a tied change gets no verdict',
  );
  t.match(
    await sh(`crm -o core.idle_timeout=2 resource restart mail || ls $T/mail.*`),
    { status: 0, output: /ERROR/ },
    'a restart does not stop a resource whose start would wait',
  );
  t.match(
    await sh('crm -o core.idle_timeout=3 --follow resource refresh erp'),
    { status: 3, output: /time ran out/ },
    'the refresh of the slow resource gets no verdict before its probes',
  );
});

t.test('the history of an action that has outlasted its transition, and of one that has waited', async (t) => {
  await sh(`${hold('report.stop')}; crm resource stop report; ${begun('report.stop')}
    crm resource stop erp; ${CRM} --follow resource restart web`);
  await release();
  t.match((await sh('crm history why report')).output, /crm resource stop.*target-role of report is Stopped/s);
  t.match((await sh('crm history why erp')).output, /crm resource stop.*target-role of erp is Stopped/s);
  t.match((await sh('crm history incidents')).output, /target-role of erp is Stopped\n +erp/);
  const inputs = (await sh('crm history peinputs')).output.trim().split('\n').reverse();
  for (const input of inputs) {
    if (!(await sh(`crm_simulate -S -x ${input}`)).output.match(/Resource action: report +stop/)) continue;
    t.match((await sh(`crm history transition ${input}`)).output, /was aborted.*stop of report/s);
    return;
  }
  t.fail('no input reproduces the stop');
});

t.test('during a slow notification', async (t) => {
  t.teardown(release);
  await sh(`${hold('db.post')}; crm resource start dbs; ${begun('db.post')}`);
  t.match(await sh(`${CRM} --follow resource stop web`), { status: 0, output: /as planned/ });
  t.match((await sh('crm status')).output, /Waiting for notify of db on node1/);
  t.match((await sh('crm --dry-run resource stop dbs')).output, /waits for the running notify of db/);
});

t.test('a slow probe that begins during a change', async (t) => {
  t.teardown(release);
  const script = `${hold('web.start')}; ${hold('erp.probe')}; ${CRM} --follow resource start web & change=$!
    ${begun('web.start')}; crm resource refresh erp; ${begun('erp.probe')}; rm $T/gate.web.start; wait $change`;
  t.match(await sh(script), { status: 0, output: /as planned/ });
});
