import { CibError } from '../../../cib/result/error.js';
import type { Setup } from '../../hosts/setup.js';
import { SYSTEM_RUN_DIRECTORY } from '../../ipc/location.js';
import { tryParseJson } from '../../os/json.js';
import { HostError } from '../../os/processes/host-error.js';
import { isActive } from '../../os/processes/services.js';
import { RETAINED_BUILDS } from '../../os/processes/subdaemon.js';
import { UNVERSIONED, type VersionRange } from '../../os/versions.js';

/** A build on a node, as `metronome --version --json` describes it. */
export interface NodeBuild {
  readonly id: string;
  readonly protocol: VersionRange;
  readonly format: number;
  /** The directory of its commands. */
  readonly commands: string;
}

export interface NodeSurvey {
  readonly node: string;
  readonly installed: NodeBuild;
  /**
   * The builds of the running daemons, starting with the CIB daemon's build: normally one, and none if the node is
   * stopped.
   */
  readonly running: readonly NodeBuild[];
  /** False while the service is stopping, too. */
  readonly isActive: boolean;
}

export const FIRST_RELEASE = '0.1.0';
/** The first release's exit status for `--version`, which it treats as an unknown command. */
const UNKNOWN_COMMAND = 127;

export const isExecutable = async ({ runner }: Setup, node: string, path: string): Promise<boolean> =>
  (await runner.run(node, ['test', '-x', path])).status === 0;

/**
 * @param path where the executable is or was installed
 * @throws CibError
 */
async function describe(setup: Setup, node: string, executable: string, path = executable): Promise<NodeBuild> {
  const { status, stdout, stderr } = await setup.runner.run(node, [executable, '--version', '--json']);
  if (status === 0 && stdout.startsWith('{')) return JSON.parse(stdout) as NodeBuild;
  const prefix = /^(.*)\/lib\/metronome(?:-builds)?\//.exec(path)?.[1];
  if (status !== UNKNOWN_COMMAND || !stderr.startsWith('metronome:') || prefix === undefined)
    throw new HostError('ENOENT', node, `no working metronome executable at ${path}`);
  const retained = `${prefix}/lib/${RETAINED_BUILDS}/${FIRST_RELEASE}/bin`;
  const commands = (await isExecutable(setup, node, retained)) ? retained : `${prefix}/sbin`;
  return { id: FIRST_RELEASE, protocol: UNVERSIONED, format: 2, commands };
}

/** Prints the process id and the executable of each daemon in the launcher's roster that still runs. */
const LIST_DAEMONS = `for pid in $(grep -so '"pid":[0-9]*' ${SYSTEM_RUN_DIRECTORY}/daemons.json | cut -d: -f2); do
  grep -qs pacemaker- /proc/$pid/cmdline && echo $pid "$(readlink /proc/$pid/exe)"; done`;

export async function surveyNode(setup: Setup, node: string, prefix: string): Promise<NodeSurvey> {
  const { stdout } = await setup.runner.run(node, ['sh', '-c', LIST_DAEMONS]);
  // The daemons that start first stop last
  const pids = new Map([...stdout.matchAll(/^(\d+) (.+)$/gm)].reverse().map(([, pid, path]) => [path, pid]));
  const builds = await Promise.all([...pids].map(([path, pid]) => describe(setup, node, `/proc/${pid}/exe`, path)));
  return {
    node,
    installed: await describe(setup, node, `${prefix}/lib/metronome/metronome`),
    running: [...new Map(builds.reverse().map((build) => [build.id, build])).values()],
    isActive: await isActive(setup.services, node, 'pacemaker'),
  };
}

/** On every node: the build that `--back` returns to. */
const PREVIOUS_BUILD = '/var/lib/pacemaker/previous-build.json';

export const savePreviousBuild = ({ runner }: Setup, node: string, build: NodeBuild): Promise<void> =>
  runner.write(node, PREVIOUS_BUILD, `${JSON.stringify(build)}\n`);

/** @throws CibError `ENOENT` */
export async function previousBuild({ runner }: Setup): Promise<NodeBuild> {
  const build = tryParseJson(String(await runner.read(undefined, PREVIOUS_BUILD)));
  if (build !== undefined) return build as NodeBuild;
  throw new CibError('ENOENT', `No previous build is recorded in ${PREVIOUS_BUILD}; install it and upgrade to it`);
}
