/** The test's own namespace as a workstation: the user `nobody`, with the npm package's executable and a key for `admin`. */
import { execFile, execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Terminal } from '../pty.js';
import { QUICK_KEY_EXCHANGE } from '../ssh.js';
import { ROOT } from './cluster.js';
import { addressOf, type DebianHosts } from './hosts.js';

/** Hides this machine's agents and cluster. */
const AS_NOBODY = `for each in /usr/lib/ocf /usr/sbin /etc/corosync /var/lib/pacemaker; do
  [ ! -d $each ] || mount -t tmpfs tmpfs $each
done
exec setpriv --reuid nobody --regid nogroup --clear-groups sh -c "$0"`;

/** Each of these would break a client that took the user's session for granted. */
const AWKWARD_OPTIONS = ['RequestTTY force', 'RemoteCommand false', 'StdinNull yes', 'LocalForward 7777 localhost:22'];

export class Workstation {
  /** It ends with the test's namespace. */
  readonly home = mkdtempSync('/dev/shm/workstation-');
  private readonly env = {
    PATH: `${this.home}/bin:/usr/bin:/bin`,
    HOME: this.home,
    TZ: 'America/Denver',
    CRM: 'crm',
    CRM_HOST: 'prod',
  };

  /**
   * `prod` is root at node1, and `admin@node1` a member of haclient whose startup file prints.
   * @param port that of a proxy on loopback, in the place of node1
   */
  static async of(hosts: DebianHosts, port?: number): Promise<Workstation> {
    const workstation = new Workstation();
    const { home } = workstation;
    mkdirSync(join(home, 'bin'));
    copyFileSync(join(ROOT, 'dist', 'metronome'), join(home, 'bin', 'metronome'));
    symlinkSync('metronome', join(home, 'bin', 'crm'));
    // ssh finds its configuration by the account, not by HOME.
    writeFileSync(
      join(home, 'bin', 'ssh'),
      `#!/bin/sh\necho $$ > ${home}/pid\nexec /usr/bin/ssh -F ${home}/config "$@"\n`,
      { mode: 0o755 },
    );
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(home, 'key')]);
    const config = [
      ...[
        'Host prod',
        'User root',
        ...(port ? ['HostName 127.0.0.1', `Port ${port}`] : [`HostName ${addressOf('node1')}`]),
      ],
      ...hosts.names.flatMap((name) => [`Host ${name}`, `HostName ${addressOf(name)}`, ...AWKWARD_OPTIONS]),
      ...['Host *', `IdentityFile ${home}/key`, `UserKnownHostsFile ${home}/known_hosts`, QUICK_KEY_EXCHANGE],
      ...['StrictHostKeyChecking accept-new', 'LogLevel ERROR'],
    ];
    writeFileSync(join(home, 'config'), config.join('\n'));
    execFileSync('chown', ['-R', 'nobody', home]);
    const admit = `useradd -m -s /bin/bash -G haclient admin; sed -i '1i printf Welcome' ~admin/.bashrc
      mkdir -p .ssh ~admin/.ssh; tee -a .ssh/authorized_keys > ~admin/.ssh/authorized_keys
      ln -sf /usr/share/zoneinfo/Asia/Tokyo /etc/localtime; rm -f /run/nologin`;
    await hosts.each((host) => hosts.run(host, admit, readFileSync(join(home, 'key.pub'))));
    return workstation;
  }

  commandLine = (script: string): [string, ...string[]] => ['unshare', '-m', 'sh', '-c', AS_NOBODY, script];

  /** @returns both outputs, also if the script fails */
  run = (script: string): Promise<string> =>
    new Promise((resolve) => {
      const [program, ...args] = this.commandLine(`exec 2>&1\n${script}`);
      execFile(program, args, { env: this.env, cwd: this.home, maxBuffer: 2 ** 28 }, (_, output) => resolve(output));
    });

  terminal = (script: string): Terminal =>
    new Terminal(this.commandLine(script), { env: this.env, cwd: this.home, columns: 200 });

  /** Ends the latest ssh. */
  cut(): void {
    process.kill(Number(readFileSync(join(this.home, 'pid'), 'utf8')), 'SIGKILL');
  }
}
