/** The files of the node on which the users work. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LOCAL_NODE } from '../cases/case.js';

const ACTIONS = ['start', 'stop', 'promote', 'demote', 'meta-data'].map(
  (name) => `<action name="${name}" timeout="20s"/>`,
);

/** Only commands run this agent. It records their starts and stops. */
const AGENT = `#!/bin/sh
case $1 in
meta-data) echo '<resource-agent name="Service"><version>1.1</version>
<parameters><parameter name="state"><content type="string"/></parameter>
<parameter name="config"><content type="string"/></parameter></parameters>
<actions>${ACTIONS.join('')}<action name="monitor" timeout="20s" interval="2s"/></actions></resource-agent>' ;;
start | stop) echo "$1 $OCF_RESOURCE_INSTANCE" >>"$OCF_ROOT/runs" ;;
monitor) exit 7 ;;
esac
`;

let shared: string | undefined;

/** All cases of a process share the agents, and the cache of their metadata. */
function sharedDirectory(): string {
  if (shared) return shared;
  const directory = mkdtempSync(join(tmpdir(), 'promises-'));
  process.on('exit', () => rmSync(directory, { recursive: true, force: true }));
  for (const agent of ['test/Service', 'pacemaker/remote']) {
    const file = join(directory, 'resource.d', agent);
    mkdirSync(join(file, '..'), { recursive: true });
    writeFileSync(file, AGENT, { mode: 0o755 });
  }
  shared = directory;
  return directory;
}

export class Home {
  readonly directory = mkdtempSync(join(sharedDirectory(), 'home-'));

  readonly env: Readonly<Record<string, string>> = {
    PATH: '/usr/bin:/bin',
    HOME: this.directory,
    XDG_CACHE_HOME: sharedDirectory(),
    OCF_ROOT: sharedDirectory(),
    METRONOME_DIR: this.directory,
    METRONOME_NODE: LOCAL_NODE,
    CIB_shadow_dir: this.directory,
    CRM_SYSTEM_CONFIG_FILE: this.path('system.conf'),
    COROSYNC_MAIN_CONFIG_FILE: this.path('corosync.conf'),
    PCMK_logfile: this.path('pacemaker.log'),
  };

  path(name: string): string {
    return join(this.directory, name);
  }

  /** @returns the action and the resource of each run of the agent since the last call */
  takeAgentRuns(): string[][] {
    const file = join(sharedDirectory(), 'runs');
    if (!existsSync(file)) return [];
    const lines = readFileSync(file, 'utf8').trim().split('\n');
    rmSync(file);
    return lines.map((line) => line.split(' '));
  }

  /** For the web UI, which reads the environment of its process. */
  async asProcess<T>(action: () => Promise<T>): Promise<T> {
    const { env } = process;
    process.env = { ...this.env };
    try {
      return await action();
    } finally {
      process.env = env;
    }
  }

  remove(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}
