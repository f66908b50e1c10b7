import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { DebianHosts } from './hosts.js';
import { GATEWAY, ip } from './network.js';
import { PORT } from './power-switch.js';

const SWITCHING_SECONDS = 1;

const EMULATION = `mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02 persist_sdr
mc_enable 0x20
`;

export const bmcAddressOf = (host: string): string => `192.168.2.${host.slice('node'.length)}`;

const configuration = (host: string, directory: string): string => `name "${host}"
set_working_mc 0x20
startlan 1
  addr ${bmcAddressOf(host)} 623
  priv_limit admin
  allowed_auths_admin none md2 md5 straight
  guid a123456789abcdefa123456789abcdef
endlan
chassis_control "${directory}/control"
user 2 true "admin" "CHANGE-ME" admin 10 none md2 md5 straight
`;

const control = (host: string, directory: string): string => `#!/bin/sh
cd ${directory}
case "$*" in
  *"get power"*) cat power ;;
  *"set power 1"*) echo power:1 > power ;;
  *"set power 0"*)
    (sleep ${SWITCHING_SECONDS}; curl -s --noproxy '*' http://${GATEWAY}:${PORT}/off/${host}; echo power:0 > power) >/dev/null 2>&1 & ;;
esac
`;

/**
 * OpenIPMI's simulator as each host's BMC, with the addresses and the login of docs/first-cluster.md. They are behind
 * the hosts' switch. A host that gets power boots only when the test says so, as if its firmware were slow.
 */
export class Bmcs {
  private readonly simulators: readonly ChildProcess[];

  constructor(
    private readonly hosts: DebianHosts,
    private readonly directory: string,
  ) {
    this.simulators = hosts.names.map((host) => this.start(host));
  }

  private start(host: string): ChildProcess {
    const directory = `${this.directory}/${host}`;
    mkdirSync(directory);
    writeFileSync(`${directory}/power`, 'power:1\n');
    writeFileSync(`${directory}/control`, control(host, directory), { mode: 0o755 });
    writeFileSync(`${directory}/lan.conf`, configuration(host, directory));
    writeFileSync(`${directory}/sim.emu`, EMULATION);
    ip(`address add ${bmcAddressOf(host)}/32 dev switch`);
    const files = ['-c', `${directory}/lan.conf`, '-f', `${directory}/sim.emu`, '-s', directory];
    return spawn('ipmi_sim', [...files, '-n'], { stdio: 'ignore' });
  }

  hasPower = (host: string): boolean => readFileSync(`${this.directory}/${host}/power`, 'utf8') === 'power:1\n';

  /** The host loses power, and its BMC still answers. */
  cutPower(host: string): Promise<void> {
    writeFileSync(`${this.directory}/${host}/power`, 'power:0\n');
    return this.hosts.crash(host);
  }

  end(): void {
    for (const simulator of this.simulators) simulator.kill();
  }
}
