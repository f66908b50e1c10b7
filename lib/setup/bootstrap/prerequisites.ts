import { CibError } from '../../../cib/result/error.js';
import { isSampleConfiguration } from '../../clients/node/wipe.js';
import { configurationFile } from '../../hosts/corosync/file.js';
import { hasProgram, runOrThrow, type Setup } from '../../hosts/setup.js';
import { isActive } from '../../os/processes/services.js';
import { commitWarning } from '../memory.js';

/** Checks the prerequisites of a new node. */

const PROGRAMS = { ip: 'iproute2', ssh: 'the OpenSSH client', tar: 'tar' };
const SERVICES = { corosync: 'corosync', pacemaker: 'metronome' };

/**
 * Changes nothing.
 * @throws CibError `ENOENT` with everything that is missing
 */
export async function checkPrerequisites(setup: Setup): Promise<void> {
  const succeeds = async (...argv: string[]) => (await setup.runner.run(undefined, argv)).status === 0;
  if (!(await succeeds('test', '-w', '/etc'))) throw new CibError('EACCES', 'Cannot write to /etc: run this as root');
  const problems: string[] = [];
  if (!(await succeeds('id', 'hacluster')) || !(await succeeds('getent', 'group', 'haclient')))
    problems.push('The user hacluster or the group haclient is missing: reinstall metronome');
  for (const [program, source] of Object.entries(PROGRAMS))
    if (!(await hasProgram(setup, undefined, program)))
      problems.push(`The command ${program} is missing: install ${source}`);
  for (const [service, source] of Object.entries(SERVICES))
    if ((await setup.services.state(undefined, service)).active === 'unknown')
      problems.push(`The service ${service} is missing: install ${source}`);
  if (problems.length > 0)
    throw new CibError('ENOENT', `${setup.context.host} is not ready for a cluster; nothing was changed`, {}, problems);
  const shortage = await commitWarning(setup.runner, undefined);
  if (shortage) setup.note(shortage);
}

/** Debian's Corosync package starts a sample cluster. It is treated as a real cluster if Pacemaker runs on it. */
export const hasSampleCluster = async ({ hosts, services, context }: Setup): Promise<boolean> =>
  isSampleConfiguration(await hosts.readConfiguration(context.host)) &&
  !(await isActive(services, undefined, 'pacemaker'));

export const isClusterActive = async (setup: Setup): Promise<boolean> =>
  (await isActive(setup.services, undefined, 'corosync')) && !(await hasSampleCluster(setup));

export async function removeSampleCluster(setup: Setup): Promise<void> {
  if (!(await hasSampleCluster(setup))) return;
  setup.note("Replacing the sample cluster of Debian's Corosync package");
  await setup.services.stop(undefined, 'corosync');
  await runOrThrow(setup, undefined, ['rm', configurationFile(setup.context.env)]);
}
