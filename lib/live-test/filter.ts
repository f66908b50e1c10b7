/** Cuts one node off from the cluster, for `test --live` and `crash_test`. */
import { isIPv4, isIPv6 } from 'node:net';
import { type Section, valueIn } from '../corosync/document.js';
import { addressKey, linkNumbers, linkOption, nodeSections } from '../hosts/corosync/edit.js';
import { readConfiguration } from '../hosts/corosync/file.js';
import { portOf } from '../hosts/corosync/port.js';
import type { Host, Runner } from '../hosts/runner.js';
import { runOrThrow } from '../hosts/setup.js';
import type { Environment } from '../os/environment.js';
import { shellLine } from '../os/processes/shell-line.js';

/** Each method throws CibError if it fails. */
export interface ClusterFilter {
  /** Tests that `cut` can work, and changes nothing. */
  check(host: Host): Promise<unknown>;
  /** The cut ends by itself after that time, or with a boot of the host. */
  cut(host: Host, seconds: number): Promise<unknown>;
  /** Does nothing if there is no cut. */
  heal(host: Host): Promise<unknown>;
}

const CHAIN = 'metronome-split';

/** The matches for the packets of each link. Corosync sends them to the same port on every node. */
function portMatches(root: Section): string[] {
  const matches = linkNumbers(root).map((link) => {
    const protocol = linkOption(root, link, 'knet_transport') === 'sctp' ? 'sctp' : 'udp';
    return `-p ${protocol} --dport ${portOf(root, link)}`;
  });
  return [...new Set(matches)];
}

/** The shell words for the programs of the links' address families. A name can resolve to either family. */
function programsFor(root: Section): string {
  const addresses = nodeSections(root).flatMap((node) =>
    linkNumbers(root).flatMap((link) => valueIn(node, addressKey(link)) ?? []),
  );
  if (addresses.every(isIPv4)) return 'iptables';
  return addresses.some(isIPv6) ? 'iptables ip6tables' : 'iptables $([ ! -e /proc/net/if_inet6 ] || echo ip6tables)';
}

/** The deadline may be removing the rules too, so only the result counts. */
const REMOVE = `for program in iptables ip6tables; do
  for words in '-D INPUT -j' '-D OUTPUT -j' -F -X; do $program -w $words ${CHAIN} 2>/dev/null || true; done
done
for program in iptables ip6tables; do
  if $program -w -S 2>/dev/null | grep -e '-j ${CHAIN}' >&2; then exit 1; fi
done`;

/** Runs detached, so that it outlasts the command and its login. It also ends when the cut was healed. */
const DEADLINE = `remove() {
${REMOVE}
}
trap 'remove; exit' HUP INT TERM
left=$1
while [ $left -gt 0 ] && iptables -w -S ${CHAIN}; do sleep 1; left=$((left - 1)); done
remove`;

/** One script, so that no rule can reach a host that has booted since the deadline was armed. */
const cutScript = (root: Section, seconds: number): string => `programs="${programsFor(root)}"
for program in $programs; do $program -w -N ${CHAIN}; done
setsid -f ${shellLine(['sh', '-c', DEADLINE, CHAIN, String(seconds)])} </dev/null >/dev/null 2>&1
for program in $programs; do
  $program -w -A ${CHAIN} -i lo -j RETURN
  $program -w -A ${CHAIN} -o lo -j RETURN
${portMatches(root)
  .map((match) => `  $program -w -A ${CHAIN} ${match} -j DROP`)
  .join('\n')}
  $program -w -I INPUT -j ${CHAIN}
  $program -w -I OUTPUT -j ${CHAIN}
done`;

/** Drops Corosync's packets with rules that are never saved. SSH, fence devices and the quorum device stay reachable. */
export function portFilter(runner: Runner, env: Environment): ClusterFilter {
  const run = (host: Host, script: string): Promise<string> =>
    runOrThrow({ runner }, host, ['sh', '-ec', script, 'iptables']);
  return {
    check: (host) => run(host, `for program in ${programsFor(readConfiguration(env))}; do $program -w -S INPUT; done`),
    cut: (host, seconds) => run(host, cutScript(readConfiguration(env), seconds)),
    heal: (host) => run(host, REMOVE),
  };
}
