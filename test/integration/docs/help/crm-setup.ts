/** What the examples in crm's help presume, beyond the cluster of `site.ts`. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { DaemonProcess } from '../../../daemon/cib/process.js';
import { install } from '../../../lib/hosts/fake.js';
import { CONF } from '../../../shell/levels/cluster/nodes.js';
import { COROSYNC } from '../../../shell/levels/commands/fixtures.js';
import { CIB, HOSTS, put, type Site } from './site.js';

/** These examples are only parsed. Other tests run their commands on real processes or hosts. */
export const NOT_SIMULATED: readonly (readonly [example: RegExp, reason: string])[] = [
  [/^(watch|web)\b/, 'runs until it is interrupted'],
  [/^lsp\b/, 'needs an editor'],
  [/^configure load push -$/, 'reads standard input'],
  [
    /^(lab|test --(lab|live)|resource (secret|relocate web|move .* --clear)|cluster (patch|unblock|health --strict))\b/,
    'needs all daemons',
  ],
  [/^cluster (migrate|upgrade|downgrade)\b/, 'needs installed packages'],
  [/^cib (redo|dismiss) 0/, 'needs a change that was lost in a partition'],
  [/^cib \w+ "1 hour ago"/, 'needs a history of an hour'],
  [/^snapshot \S+$/, "runs this machine's fence agents"],
  [/^ra .* systemd/, "reads this machine's systemd units"],
];

/** A line for crm, or a function. One that only writes files has their `contents`. */
type Step = string | (((site: Site) => unknown) & { readonly contents?: Record<string, string> });

const files = (contents: Record<string, string>): Step =>
  Object.assign(({ directory }: Site) => put(directory, contents), { contents });

const onHosts =
  (path: string, text: string): Step =>
  ({ node }) => {
    for (const name of HOSTS) node(name).files.set(path, Buffer.from(text));
  };

const program =
  (name: string): Step =>
  ({ directory, session: { env } }) => {
    put(directory, { [`bin/${name}`]: '#!/bin/sh\n' });
    env['PATH'] = `${directory}/bin:${env['PATH']}`;
  };

const forced: Step = ({ session }) => {
  session.options = { ...session.options, force: true };
};

const unconfigured: Step = ({ node, conf }) => {
  install(node('host'), 'corosync', 'pacemaker');
  rmSync(conf);
  const others = CONF.replace('name: host', 'name: alpha').replace('10.0.0.1', '10.0.0.4');
  for (const name of HOSTS.slice(1)) node(name).files.set(conf, Buffer.from(others));
};

const stopped: Step = ({ node }) => {
  for (const name of HOSTS) install(node(name), 'corosync', 'pacemaker');
};

const sbdRuns: Step = ({ node }) => {
  for (const name of HOSTS) node(name).services.set('sbd', { active: true, enabled: true });
  // corosync.conf does not list these nodes, so their Corosync could report no votes.
  for (const name of HOSTS) if (!CONF.includes(`name: ${name}`)) install(node(name), 'corosync', 'pacemaker');
};

let daemon: DaemonProcess | undefined;

/** One CIB daemon for all examples, whose history reaches revision 0.15.0. */
export const cibDaemon: Step = async ({ directory, session, run }) => {
  Object.assign(session.env, { CIB_file: '', METRONOME_DIR: daemon?.directory ?? directory });
  if (daemon) return run('cib confirm');
  daemon = await DaemonProcess.start(directory);
  const statements = ['vip', 'website', ...'abcdefghijkl'].map((id) => `configure primitive ${id} Dummy`);
  return run('configure property stonith-enabled=false', ...statements);
};

export const stopCibDaemon = async (): Promise<unknown> => daemon?.kill('SIGKILL');

const INPUTS = [48, 49, 440, 444, 446];
const LOG = INPUTS.flatMap((number, at) =>
  [
    `schedulerd[3]:  notice: Calculated transition ${at}, saving inputs in /pengine/pe-input-${number}.bz2`,
    'controld[4]:  notice: Initiating stop operation website_stop_0 locally on alpha',
    'controld[4]:  notice: Result of stop operation for website on alpha: ok',
    `controld[4]:  notice: Transition ${at} (Complete=1, Pending=0, Fired=0, Skipped=0, Incomplete=0, Source=/pengine/pe-input-${number}.bz2): Complete`,
  ].map((text, second) => `2019-03-22T11:0${at}:0${second}.0+00:00 alpha pacemaker-${text}\n`),
);
const REPORT = {
  'report/description.txt': 'Date: today\nBy: root\n',
  'report/alpha/ha-log.txt': LOG.join(''),
  'report/alpha/cib.xml': CIB,
  ...Object.fromEntries(INPUTS.map((number) => [`report/alpha/pengine/pe-input-${number}.bz2`, CIB])),
};

const template = (name: string): Step =>
  files({ [`templates/${name}`]: `%name ${name}\n%optional\n%% ip\n%generate\nprimitive ${name}-1 Dummy\n` });

const LOCATION = 'location web-on-beta web 10: beta\n';

/** Every row that matches an example applies, in order. */
export const SETUP: readonly (readonly [example: RegExp, ...steps: Step[]])[] = [
  [/ \/tmp\//, ({ directory }) => mkdirSync(join(directory, 'tmp'))],
  [/ svg$/, program('dot')],
  [/^history graph 49$/, program('dotty'), ({ session }) => Object.assign(session.env, { DISPLAY: 'none' })],
  [/^history wdiff/, program('wdiff')],
  [/ nano$/, program('nano')],

  [/^cib (log|show|undo|dismiss|accept|diff 0|restore 0)|^configure blame|commit.* confirm/, cibDaemon],
  [/^cib (use|export|status|rebase|commit|plan|diff$)|shadow:test/, 'cib new test', 'configure property batch-limit=9'],
  [/^cib (show|diff live|restore) test/, 'cib new test', 'cib use live'],
  [/^cib commit trial/, 'cib new trial', 'configure property batch-limit=8'],
  [/failover\.test/, files({ 'failover.test': 'scenario drain\nstandby node of vip\nexpect vip started\n' })],
  [/^cib commit backup/, 'cib new backup'],
  [/^cib import/, files({ 'var/lib/pacemaker/pengine/pe-input-12.bz2': CIB })],
  [/^cibstatus op monitor/, 'cibstatus op monitor:10000 vip success done alpha'],

  [/^cluster (init|join)(?!.* qdevice)/, unconfigured],
  [/^cluster remove.* beta/, forced],
  [/^cluster remove --qdevice/, 'cluster init -y qdevice --qnetd-hostname arbiter'],
  [/^cluster (rename|geo_)/, 'cluster rename paris'],
  [/^cluster geo_.* -c /, onHosts('/etc/booth/authkey', 'key'), onHosts('/etc/booth/booth.conf', 'port=9929\n')],
  [/^corosync (link|add-node)/, files({ 'corosync.conf': COROSYNC }), stopped],
  [/^corosync link update 1/, 'corosync link add alpha=10.1.0.1 beta=10.1.0.2'],
  [/^sbd /, sbdRuns, onHosts('/etc/sysconfig/sbd', 'SBD_DEVICE="/dev/disk/by-id/a;/dev/disk/by-id/b"\n')],
  [/^sbd purge crashdump/, onHosts('/etc/sysconfig/sbd', 'SBD_TIMEOUT_ACTION=flush,crashdump\n')],

  [/^configure (primitive|monitor) vip|^script .*vip/, files({ 'cib.xml': CIB.replaceAll('"vip', '"ip') })],
  [/^configure (monitor) vip/, 'configure primitive vip IPaddr2'],
  [/^configure (group|tag|modgroup) web|@web/, 'configure delete web'],
  [/@web/, 'configure delete web1', 'configure rsc_template web ocf:pacemaker:Dummy'],
  [/^configure bundle b/, 'configure delete b'],
  [/^configure modgroup web add/, 'configure group web apache'],
  [/^configure modgroup web remove/, 'configure group web fs apache'],
  [/^configure rsctest/, ({ session }) => Object.assign(session.env, { MONITOR_STATUS: '7' })],
  [/^configure acl_target/, 'configure role operator read status'],
  [/edit\.py/, files({ 'edit.py': '#!/bin/sh\nsed s/10s/20s/\n' })],
  [/^configure (load|apply)|^fmt/, 'configure save cluster.crm', files({ 'extra.crm': LOCATION, 'web.crm': LOCATION })],
  [/^check /, 'configure save cluster.crm'],
  [/^check .*--snapshot/, 'snapshot cluster.xml configured'],
  [/^configure template/, ...['virtual-ip', 'apache', 'filesystem'].map(template)],
  [/^configure template apply/, 'configure template new vip virtual-ip'],

  [/^history /, files(REPORT), 'history source report'],
  [/^history .*report\.tar/, () => execFileSync('tar', ['-cf', 'report.tar.bz2', 'report'])],
  [/^history session load/, 'history session save monday'],

  [/^maintenance action/, 'maintenance on vip'],
  [/^node attribute alpha show/, 'node attribute alpha set rack 4'],
  [/^node status-attr alpha show/, 'node status-attr alpha set pingd 1000'],
  [/^resource untrace vip start/, 'resource trace vip start'],
];
