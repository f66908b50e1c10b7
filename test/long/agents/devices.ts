/** Random fence devices, and the script that uses one and prints what its agent received. */
import type { Random } from '../../simulator/random.js';

/** By agent: the parameters and optional actions in its metadata. */
const AGENTS: Readonly<Record<string, readonly [parameters: string, actions: string]>> = {
  fence_both: ['plug port', 'reboot on list status'],
  fence_port: ['port', 'reboot on status'],
  fence_plug: ['plug', 'reboot on list'],
  fence_neither: ['ip', 'reboot on'],
  fence_nodeid: ['port nodeid', 'reboot on'],
  fence_off_only: ['port', 'on'],
};

const named = (tag: string, names: string): string => names.replace(/\S+/g, `<${tag} name="$&"/>`);

/** The agent switches nothing. It knows the ports `alpha` and `vm1`. */
const agentText = ([parameters, actions]: readonly [string, string]): string => `#!/bin/sh
input=$(sort | tr '\\n' '|')
case "|$input" in *'|action=metadata|'*)
  echo '<resource-agent name="a"><parameters>${named('parameter', parameters).replace('"plug"', '$& obsoletes="port"')}</parameters>'
  echo '<actions>${named('action', `off monitor ${actions}`)}</actions></resource-agent>'
  exit ;;
esac
echo "input $input" >> /run/twin/received
case "|$input" in
  *'|broken=1|'*) exit 1 ;;
  *'|action=list|'*) printf 'alpha,first\\nvm1,\\n' ;;
  *'|action=status|'*) case $input in *=alpha* | *=vm1*) ;; *) exit 1 ;; esac ;;
esac
`;

export const FENCE_AGENTS = Object.fromEntries(Object.entries(AGENTS).map(([name, each]) => [name, agentText(each)]));

const PARAMETERS: Readonly<Record<string, readonly string[]>> = {
  pcmk_host_list: ['alpha', 'alpha,beta', 'beta gamma', 'ALPHA;beta', 'node2 beta'],
  pcmk_host_map: ['beta:vm1', 'alpha:1;beta:2,3', 'alpha=vm1 gamma=7', 'node2:vm1'],
  pcmk_host_check: ['none', 'static-list', 'dynamic-list', 'status'],
  pcmk_host_argument: ['none', 'plug', 'port', 'name'],
  pcmk_reboot_action: ['off', 'cycle'],
  pcmk_off_action: ['shutdown'],
  pcmk_monitor_action: ['list'],
  port: ['vm1', '22'],
  plug: ['vm1'],
  nodename: ['fixed'],
  action: ['off', 'reboot'],
  password: ['two words', 'a=b#c'],
};
const TARGETS = ['alpha', 'beta', 'gamma'];

export interface DeviceCase {
  readonly agent: string;
  readonly parameters: Readonly<Record<string, string>>;
  readonly script: string;
}

export function drawDevice(random: Random): DeviceCase {
  const agent = random.pick(Object.keys(AGENTS));
  const drawn = Object.entries(PARAMETERS).filter(([name]) => random.chance(/_list|_map/.test(name) ? 0.45 : 0.2));
  const parameters = Object.fromEntries(drawn.map(([name, values]) => [name, random.pick(values)]));
  const options = Object.entries(parameters).map(([name, value]) => `-o '${name}=${value}'`);
  const target = random.pick(TARGETS);
  const script = `stonith_admin -R d -a ${agent} ${options.join(' ')}
    for target in ${TARGETS.join(' ')}; do stonith_admin -l $target | sed -n "s/^ *d$/can fence $target/p"; done
    try stonith_admin ${random.pick(['-B', '-B', '-F', '-U'])} ${target} -t 20
    try stonith_admin -Q d
    stonith_admin -D d`;
  return { agent, parameters, script };
}

/** Unfencing is the only action that a member survives. */
export const MEMBER_SCRIPT = `stonith_admin -R d -a fence_nodeid -o pcmk_host_list=node2
  try stonith_admin -U node2 -t 20
  stonith_admin -D d`;

/** The second device of the first level cannot fence the target. */
export const LEVELS_SCRIPT = `for id in a b c; do stonith_admin -R $id -a fence_port -o ip=$id -o pcmk_host_list=alpha; done
  stonith_admin -R other -a fence_port -o pcmk_host_list=beta
  stonith_admin -r alpha -i 1 -v a -v other
  stonith_admin -r alpha -i 2 -v b,c
  try stonith_admin -B alpha -t 20
  for index in 1 2; do stonith_admin -d alpha -i $index; done
  for id in a b c other; do stonith_admin -D $id; done`;
