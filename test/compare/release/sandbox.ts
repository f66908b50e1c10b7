/** Runs shell lines on one build, in a root directory and namespaces of their own. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { put } from '../../integration/docs/help/site.js';

export type Files = Readonly<Record<string, string>>;

export interface Outcome {
  readonly status: string;
  readonly stdout: string;
  readonly stderr: string;
  /** The CIB afterwards, followed by its shadow copies. */
  readonly cib: string;
}

export const TIMED_OUT = 'timeout';
const LINE_TIMEOUT_MS = 120_000;

/** The host's programs and libraries, which are mounted read-only. */
const SYSTEM = ['/bin', '/lib', '/lib64', '/usr/bin', '/usr/lib', '/usr/lib64'].filter((path) => existsSync(path));
const DEVICES = ['/dev/null', '/dev/urandom'];
const WRITABLE = ['etc', 'home', 'run', 'tmp', 'var'];
const ACCOUNTS = {
  'etc/passwd': 'root:x:0:0::/home:/bin/sh\nnobody:x:65534:65534::/:/bin/false\n',
  'etc/group': 'root:x:0:\n',
};

const UNSHARE = ['--map-root-user', '--mount', '--net', '--ipc', '--uts', '--pid', '--fork', '--kill-child'];
/** Without capabilities, a line can neither change the mounts nor leave the root directory. */
const ENTER = `mount --all --no-mtab --fstab "$0.fstab" &&
  exec unshare --root="$0" --wd=/home setpriv --bounding-set=-all --no-new-privs bash -c "$1"`;

/** The paths are the same for all builds, so none needs a mask. */
const ENVIRONMENT = {
  PATH: '/metronome-build/bin:/usr/bin:/bin',
  HOME: '/home',
  USER: 'root',
  EDITOR: 'sed -i s/10s/20s/',
  LC_ALL: 'C',
  TZ: 'UTC',
  CIB_file: '/home/cib.xml',
  CIB_shadow_dir: '/home',
  COROSYNC_MAIN_CONFIG_FILE: '/home/corosync.conf',
  METRONOME_DIR: '/home',
  METRONOME_FENCE_AGENTS: '/home/fence',
  METRONOME_NODE: 'node1',
  OCF_ROOT: '/home/ocf',
  PCMK_secrets_dir: '/home/secrets',
};

const fstabField = (path: string): string => path.replaceAll(' ', '\\040');

export class Sandbox {
  /**
   * @param root a new directory
   * @param dist the build
   */
  constructor(
    private readonly root: string,
    private readonly dist: string,
  ) {
    const mount = (source: string, path: string, how = 'none bind,ro,nosuid,nodev'): string =>
      `${fstabField(source)} ${fstabField(root + path)} ${how}\n`;
    for (const path of [...SYSTEM, '/metronome-build', '/proc']) mkdirSync(root + path, { recursive: true });
    put(root, Object.fromEntries(DEVICES.map((path) => [path, ''])));
    const mounts = [
      ...SYSTEM.map((path) => mount(path, path)),
      ...DEVICES.map((path) => mount(path, path, 'none bind')),
      mount(dist, '/metronome-build'),
      mount('proc', '/proc', 'proc ro,nosuid,nodev,noexec'),
    ];
    writeFileSync(`${root}.fstab`, mounts.join(''));
    this.reset({});
  }

  /** @throws unless the build runs and the mounts are read-only. Otherwise all lines could fail alike, and agree. */
  async check(): Promise<void> {
    const { status, stderr } = await this.run(
      `for path in ${SYSTEM.join(' ')} /metronome-build; do
        if [ -w $path ]; then echo "$path is writable" >&2; exit 1; fi
      done; /metronome-build/bin/crm --version`,
    );
    if (status !== '0')
      throw new Error(`Cannot run ${this.dist} in a sandbox, which needs util-linux and user namespaces:\n${stderr}`);
  }

  /** Discards all changes, and puts these files into the home directory. */
  reset(files: Files): void {
    for (const name of WRITABLE) {
      rmSync(join(this.root, name), { recursive: true, force: true });
      mkdirSync(join(this.root, name));
    }
    put(this.root, ACCOUNTS);
    put(join(this.root, 'home'), files);
  }

  copyFrom(other: Sandbox): void {
    this.reset({});
    const options = { recursive: true, verbatimSymlinks: true, preserveTimestamps: true };
    for (const name of WRITABLE) cpSync(join(other.root, name), join(this.root, name), options);
  }

  readCib(): string {
    const home = join(this.root, 'home');
    const names = readdirSync(home).filter((name) => /^(?:cib\.xml$|shadow\.)/.test(name));
    return names
      .sort()
      .map((name) => `${name}:\n${readFileSync(join(home, name), 'utf8')}`)
      .join('');
  }

  async run(line: string): Promise<Outcome> {
    // With a command after the line, bash stays as PID 1.
    const child = spawn('unshare', [...UNSHARE, 'sh', '-c', ENTER, this.root, `${line}\nexit`], {
      env: ENVIRONMENT,
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: LINE_TIMEOUT_MS,
      killSignal: 'SIGKILL',
    });
    const [stdout, stderr, [code, signal]] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'close'),
    ]);
    return { status: child.killed ? TIMED_OUT : String(code ?? signal), stdout, stderr, cib: this.readCib() };
  }
}
