import { type ChildProcess, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

export interface CorosyncOptions {
  /** The first node's address. The others are consecutive. */
  readonly address?: string;
  /** Milliseconds. */
  readonly token?: number;
}

/** A corosync.conf for the given number of nodes, by default on loopback addresses. */
export function corosyncConfiguration(nodes: number, log: string, options: CorosyncOptions = {}): string {
  const { address = '127.0.0.1', token = 1000 } = options;
  const network = address.slice(0, address.lastIndexOf('.'));
  const node = (id: number) => `  node {
    ring0_addr: ${network}.${id}
    name: node${id}
    nodeid: ${id}
  }
`;
  return `totem {
  version: 2
  cluster_name: test
  transport: udpu
  token: ${token}
  token_coefficient: 0
}
nodelist {
${Array.from({ length: nodes }, (_, i) => node(i + 1)).join('')}}
quorum {
  provider: corosync_votequorum
}
system {
  sched_rr: no
  allow_knet_handle_fallback: yes
  state_dir: ${dirname(log)}
}
logging {
  to_logfile: yes
  logfile: ${log}
  to_syslog: no
}
`;
}

/** Start a single-node Corosync in the test's namespace, without waiting until it is ready. */
export function startCorosync(directory: string): ChildProcess {
  const file = `${directory}/corosync.conf`;
  writeFileSync(file, corosyncConfiguration(1, `${directory}/corosync.log`));
  return spawn('corosync', ['-f', '-c', file], { stdio: 'ignore' });
}
