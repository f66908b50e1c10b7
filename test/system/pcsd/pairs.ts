import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Machines, type Ran } from '../../harness/machines.js';

/** Our program, or upstream's from the host's packages. */
export type Maker = 'ours' | 'theirs';

export interface Pair {
  readonly pcs: Maker;
  readonly pcsd: Maker;
  readonly corosync: Maker;
}

/** hacluster's password is `secret`. */
const SHADOW =
  'root:*:20000::::::\nhacluster:$6$msudfoxoejW7EY8a$fBO6h6LCjKhVzM/3ahXJVGl98ZJBsSMtYfT.m.R2eLbx.Ko4i5bSpnUzGf1W/HIw6tExaDqCEN0jSDpKumVs80:20000::::::\n';
const HOSTS = { n1: '10.9.0.1', n2: '10.9.0.2', n3: '10.9.0.3', n4: '10.9.0.4' };
const NODES = Object.keys(HOSTS);

/** Packages that a pair needs besides ours. */
export const needs = ({ pcs, pcsd, corosync }: Pair): string[] => [
  ...(pcs === 'theirs' || pcsd === 'theirs' ? ['pcs', 'pcsd'] : []),
  ...(corosync === 'theirs' ? ['corosync'] : []),
];

/** A minimal service manager, because pcsd supports only systemd. */
const SYSTEMCTL = `#!/bin/sh
verb=$1
for last; do :; done
service=\${last%.service}
state=/run/services; mkdir -p $state
case $service in pacemaker) program=pacemakerd;; *) program=$service;; esac
case $verb in
  start)
    pidof -x $program >/dev/null && exit 0
    case $service in
      corosync) corosync;;
      pacemaker) setsid pacemakerd </dev/null >/dev/null 2>&1 & ;;
      *) echo "Unit $service not found." >&2; exit 5;;
    esac;;
  stop)
    for pid in $(pidof -x $program); do
      kill $pid
      while [ -d /proc/$pid ] && ! grep -q '^State:.Z' /proc/$pid/status; do sleep 0.1; done
    done;;
  enable) : >$state/$service;;
  disable) rm -f $state/$service;;
  is-enabled) [ -e $state/$service ];;
  is-active) pidof -x $program >/dev/null;;
  list-unit-files) for each in corosync pacemaker pcsd; do echo "$each.service enabled enabled"; done;;
esac
`;

/** Sets up a cluster of three hosts, adds a fourth and destroys it, with an operator's commands. */
export class PairedCluster {
  private readonly machines = new Machines(HOSTS);

  constructor(
    private readonly pair: Pair,
    /** `dist/bin` */
    private readonly commands: string,
  ) {}

  async begin(): Promise<void> {
    const { pair } = this;
    const commands = new Map(
      readdirSync(this.commands)
        .filter((name) => {
          // pcsd runs its host's `pcs`, so upstream's pcsd needs upstream's pcs.
          if (name === 'pcs') return pair.pcs === 'ours' && pair.pcsd === 'ours';
          if (name === 'pcsd') return pair.pcsd === 'ours';
          if (name.startsWith('corosync')) return pair.corosync === 'ours';
          return Object.values(pair).includes('ours');
        })
        .map((name) => [name, join(this.commands, name)]),
    );
    const files = new Map([['/etc/shadow', SHADOW]]);
    if (pair.pcs === 'theirs' || pair.pcsd === 'theirs') files.set('/usr/bin/systemctl', SYSTEMCTL);
    await Promise.all(NODES.map((name) => this.machines.boot(name, { commands, files })));
    for (const name of NODES) {
      if (pair.pcsd === 'theirs') this.machines.start(name, ['/usr/share/pcsd/pcsd']);
      // By default upstream's pcsd runs ten processes on each host, which take a minute to start.
      this.machines.start(name, ['env', 'PCSD_WORKER_COUNT=1', 'pcsd']);
    }
  }

  pcs(line: string, host = 'n1'): Ran {
    const program = this.pair.pcs === 'ours' ? join(this.commands, 'pcs') : 'pcs';
    return this.machines.run(host, [program, ...line.split(' ')]);
  }

  hasConfiguration(host: string): boolean {
    return this.machines.run(host, ['test', '-e', '/etc/corosync/corosync.conf']).status === 0;
  }

  end(): void {
    this.machines.end();
  }
}
