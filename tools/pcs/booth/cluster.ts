import { existsSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { configuredPrimitives, resourceView } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { isActive } from '../../../lib/os/processes/services.js';
import { PATHS } from '../../../lib/pcsd/host.js';
import { readAgent } from '../agents/agent.js';
import { namedAgent } from '../agents/name.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { freeId } from '../editing/nvset.js';
import { checkedPrimitive, primitiveElement } from '../resource/primitive.js';
import { remove } from '../resource/removal.js';
import { localServices } from '../system/services.js';
import { placeOf } from '../system/settings.js';
import { installedName } from './configure.js';
import { authfileOf, type BoothFiles, boothFiles, boothText, checkKeyDirectory } from './files.js';

/** The cluster resources of a booth site: the daemon and its IP address. */

/** Booth also takes an instance's name for its file, and by default that is `booth`. */
const isConfigOf = ({ name, config }: BoothFiles, given = 'booth'): boolean =>
  [config, name, `${name}.conf`].includes(given);

/** Resources that run an instance of booth. */
export const boothResources = (cib: Element, files: BoothFiles): Element[] =>
  configuredPrimitives(cib)
    .filter((each) => each.agent?.type === 'booth-site' && isConfigOf(files, each.parameters.usual('config')))
    .map(({ element }) => element);

/**
 * The instance's resources.
 * @throws Refused if there is none, or several without --force
 */
export function requireBoothResources(context: PcsContext, cib: Element): readonly Element[] {
  const files = boothFiles(context);
  const found = boothResources(cib, files);
  if (found.length === 0) context.reports.error(`booth instance '${files.name}' not found in cib`);
  if (found.length > 1) context.reports.forceableError(`found more than one booth instance '${files.name}' in cib`);
  context.reports.check();
  return found;
}

/** The IP address resource, if it is the only other member of the booth resource's group. */
function addressOf({ parent }: Element): Element | undefined {
  const members = parent?.name === 'group' ? parent.elements('primitive') : [];
  return members.length === 2 ? members.find((member) => resourceView(member).agent?.type === 'IPaddr2') : undefined;
}

/**
 * The local site's IP address.
 * @throws Refused unless the cluster is running and has exactly one such address
 */
export async function siteAddress(context: PcsContext): Promise<string> {
  const unknown = new Refused('cannot determine local site ip, please specify site parameter');
  const { cib } = await context.workspace().catch((error: unknown) => {
    throw error instanceof Refused || error instanceof CibError ? unknown : error;
  });
  const [address, ...others] = boothResources(cib, boothFiles(context)).map(addressOf);
  const ip = address && resourceView(address).parameters.usual('ip');
  if (ip === undefined || others.length > 0) throw unknown;
  return ip;
}

/** `pcs booth create` */
export async function createResource(words: readonly string[], context: PcsContext): Promise<void> {
  const [keyword, ip, ...others] = words;
  if (keyword !== 'ip' || ip === undefined || others.length > 0) throw new CommandLineError();
  const name = installedName(context);
  const files = boothFiles(context);
  const workspace = await context.workspace();
  const { cib } = workspace;
  if (boothResources(cib, files).length > 0) {
    context.reports.error(`booth instance '${name}' is already created as cluster resource`);
  }
  boothText(files);
  context.reports.check();
  const checked = async (suffix: string, agent: string, parameter: readonly [string, string]) =>
    checkedPrimitive(
      context,
      cib,
      {
        id: freeId(workspace, `booth-${name}-${suffix}`),
        agent: await readAgent(context, await namedAgent(context, agent)),
        parameters: new Map([parameter]),
        meta: new Map(),
        operations: [],
      },
      false,
    );
  const address = await checked('ip', 'ocf:heartbeat:IPaddr2', ['ip', ip]);
  const service = await checked('service', 'ocf:pacemaker:booth-site', ['config', files.config]);
  await context.commitEdit(workspace, (editor) => {
    const group = new Element('group', { id: freeId(editor, `booth-${name}-group`) });
    for (const primitive of [address, service]) group.append(primitiveElement(editor, primitive));
    editor.section('resources').append(group);
    return [group.id ?? '', address.id, service.id];
  });
}

/** `pcs booth remove`: also removes the IP address, unless its group has other members. */
export async function removeResource(context: PcsContext): Promise<void> {
  installedName(context);
  const { cib } = await context.workspace();
  const ids = requireBoothResources(context, cib).flatMap((booth) =>
    [addressOf(booth)?.id ?? [], booth.id ?? []].flat(),
  );
  await remove(ids, context);
}

/** `pcs booth destroy`: deletes the configuration and key of an unused instance. */
export async function destroy(context: PcsContext): Promise<void> {
  const name = installedName(context);
  const files = boothFiles(context);
  const { reports } = context;
  const services = localServices(context);
  // An arbitrator belongs to no cluster, and has no CIB.
  const hasCib = existsSync(join(placeOf(context.env, 'cib_dir', PATHS.state), 'cib.xml'));
  if (hasCib || (await isActive(services, undefined, 'pacemaker'))) {
    const [user] = boothResources((await context.workspace()).cib, files);
    if (user) reports.error(`booth instance '${name}' is used in cluster resource '${user.id}'`);
  }
  const { active, enabled } = await services.state(undefined, `booth@${name}`);
  if (active === 'active') reports.error(`booth instance '${name}' is used - it is running in service manager`);
  if (enabled === 'enabled') reports.error(`booth instance '${name}' is used - it is enabled in service manager`);
  reports.check();
  const key = keyOf(context, files);
  if (key !== undefined && checkKeyDirectory(context, files, key)) rmSync(key, { force: true });
  rmSync(files.config, { force: true });
}

/** The key's path. With --force, an unreadable configuration counts as having no key. */
function keyOf(context: PcsContext, files: BoothFiles): string | undefined {
  try {
    const key = authfileOf(files);
    return key === undefined || basename(key) === '' ? undefined : key;
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    context.reports.forceableError(error.message);
    context.reports.check();
    return undefined;
  }
}
