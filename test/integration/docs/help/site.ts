/** The simulated cluster that the help examples speak of: its hosts, agents, resources and files. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { cibWith, pairs } from '../../../harness/cib.js';
import { contentOf, fakeCluster, install, type Program } from '../../../lib/hosts/fake.js';
import { Votequorum } from '../../../lib/hosts/votequorum.js';
import { bench } from '../../../shell/harness.js';
import { CONF } from '../../../shell/levels/cluster/nodes.js';

export function put(directory: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  }
}

export const agent = (...parameters: string[]): string => `#!/bin/sh
case "$1" in monitor) exit $((MONITOR_STATUS)) ;; validate-all) exit 0 ;; esac
echo '<resource-agent name="agent"><version>1.1</version><shortdesc lang="en">An agent</shortdesc><parameters>
${parameters.map((name) => `<parameter name="${name}"><content type="string"/></parameter>`).join('')}
</parameters><actions><action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
<action name="promote" timeout="20s"/><action name="demote" timeout="20s"/><action name="validate-all" timeout="5s"/>
<action name="monitor" timeout="20s" interval="10s"/></actions></resource-agent>'
`;

export const AGENTS = {
  'ocf/resource.d/heartbeat/IPaddr2': agent('ip', 'nic', 'cidr_netmask', 'broadcast', 'lvs_support'),
  'ocf/resource.d/heartbeat/Xen': agent(),
  'ocf/resource.d/heartbeat/Dummy': agent(),
  'ocf/resource.d/pacemaker/Dummy': agent('port'),
  'fence/fence_ipmilan': agent('ip', 'username', 'passwd'),
};

/**
 * Writes stand-ins for the agents that the examples name.
 * @returns the variables that lead to them
 */
export function installAgents(directory: string): Record<string, string> {
  put(directory, AGENTS);
  return { OCF_ROOT: join(directory, 'ocf'), METRONOME_FENCE_AGENTS: join(directory, 'fence') };
}

const MEMBERS = ['host', 'beta', 'gamma', 'alpha'];
const NODES = [...MEMBERS, 'n1', 'n2', 'node1', 'web1', 'web2'];
const DUMMY = 'class="ocf" provider="pacemaker" type="Dummy"';
const ADDRESS = 'class="ocf" provider="heartbeat" type="IPaddr2"';

const RESOURCES = [
  `<primitive id="vip" ${ADDRESS}>${pairs('instance_attributes', 'vip-params', { ip: '10.0.0.100', nic: 'eth0' })}
    ${pairs('meta_attributes', 'vip-meta', { 'target-role': 'Started', 'is-managed': 'true' })}
    <operations><op id="vip-monitor" name="monitor" interval="10s"/></operations></primitive>`,
  ...'web web1 web2 website apache fs db dlm drbd vm1 a b c old memcached'
    .split(' ')
    .map((id) => `<primitive id="${id}" ${DUMMY}/>`),
  ...['fence1', 'fence_a', 'ipmi1', 'ipmi2', 'pdu1', 'pdu2'].map(
    (id) =>
      `<primitive id="${id}" class="stonith" type="fence_ipmilan">${pairs('instance_attributes', `${id}-params`, { passwd: 'x', pcmk_host_check: 'none', pcmk_host_argument: 'ip' })}</primitive>`,
  ),
];

const VIP_RUNS = `<lrm><lrm_resources><lrm_resource id="vip" ${ADDRESS}>
  <lrm_rsc_op id="vip_last_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0"
    transition-key="2:1:0:x" transition-magic="0:0;2:1:0:x"/></lrm_resource></lrm_resources></lrm>`;

export const CIB = cibWith({
  crm_config: pairs('cluster_property_set', 'cib-bootstrap-options', { 'cluster-delay': '60s' }),
  nodes: NODES.map((name, at) => `<node id="${at + 1}" uname="${name}"/>`).join(''),
  resources: RESOURCES.join(''),
  constraints: `<rsc_location id="cli-ban-db-on-beta" rsc="db" node="beta" score="-INFINITY"/>
    <rsc_location id="dated" rsc="db"><rule id="my-rule" score="1">
      <date_expression id="since" operation="gt" start="2020-01-01"/></rule></rsc_location>
    <rsc_ticket id="db-ticket" rsc="db" ticket="ticketA"/>`,
  status: `${NODES.map(
    (name, at) =>
      `<node_state id="${at + 1}" uname="${name}" in_ccm="1" crmd="1" join="member" expected="member">${name === 'beta' ? VIP_RUNS : ''}</node_state>`,
  ).join('')}<tickets><ticket_state id="ticketA" granted="true"/></tickets>`,
}).replace('validate-with="pacemaker-4.0"', 'validate-with="pacemaker-3.9" have-quorum="1" dc-uuid="1"');

export const HOSTS = [...NODES, 'arbiter', '192.168.1.1', '192.168.10.10'];

const OCF_NOT_RUNNING = 7;
const ADDRESSES = ['10.0.0.1', '10.1.0.1', '10.1.0.2', '10.1.0.9']
  .map((address, at) => `${at + 2}: eth${at}    inet ${address}/24 scope global\n`)
  .join('');
const SBD_HEADER = 'Timeout (watchdog) : 5\nTimeout (allocate) : 2\nTimeout (loop) : 1\nTimeout (msgwait) : 10\n';

/** Every program succeeds, and those whose output matters have some. */
function programs(): Program {
  let pid = 100;
  return ([name, ...args], { files }, input) => {
    if (name === 'ip') return { stdout: args.includes('route') ? 'default via 10.0.0.254 dev eth0\n' : ADDRESSES };
    if (name === 'ssh-keygen') files.set(`${args.at(-1)}.pub`, Buffer.from('ssh-ed25519 KEY host\n'));
    if (name === 'sh' && input.includes(' monitor </dev/null')) return { status: OCF_NOT_RUNNING };
    if (name === 'cibadmin' && args[0] === '--query') return { stdout: CIB };
    if (name === 'pidof') return { stdout: String(pid++) };
    if (name === 'sbd') return { stdout: SBD_HEADER };
    if (name === 'sh' && /^(firewall-cmd|ufw)$/.test(args[2] ?? '')) return { status: 1 };
    return {};
  };
}

/** A crm session on a running cluster of simulated hosts. The local one is called `host`. */
export function openSite(directory: string, env: Record<string, string>) {
  const votes: Votequorum = new Votequorum(
    () => MEMBERS.map(hosts.node),
    (node) => contentOf(node, conf, directory)?.toString(),
  );
  const others = programs();
  const hosts = fakeCluster(HOSTS, (...call) => votes.program(...call) ?? others(...call), directory);
  const conf = join(directory, 'corosync.conf');
  writeFileSync(conf, CONF);
  for (const node of HOSTS.map(hosts.node)) {
    install(node, 'sbd', 'corosync-qdevice', 'corosync-qnetd', 'booth@booth');
    for (const service of ['corosync', 'pacemaker']) node.services.set(service, { active: true, enabled: true });
    for (const file of ['hosts', 'drbd.conf', 'corosync/authkey']) node.files.set(`/etc/${file}`, Buffer.from(file));
    if (node.name !== 'host') node.files.set(conf, Buffer.from(CONF));
  }
  const shell = bench(directory, {
    cib: CIB,
    now: Date.UTC(2026, 8, 6, 18),
    env: {
      PATH: process.env['PATH'] ?? '',
      TZ: 'UTC',
      PCMK_secrets_dir: join(directory, 'secrets'),
      ...env,
    },
    options: { settings: [['path.sharedir', directory]] },
    answers: [true, true, true],
    edit: () => {},
    outside: { runner: hosts.runner, currentDc: async () => 'host' },
  });
  // crm_node would connect to this machine's controller.
  const runTool = shell.session.runTool.bind(shell.session);
  shell.session.runTool = async (name, args) =>
    name === 'crm_node' ? { status: 0, output: '', errorOutput: '' } : runTool(name, args);
  return { ...shell, ...hosts, directory, conf };
}

export type Site = ReturnType<typeof openSite>;
