import { resourcesIn } from '../../../cib/view/view.js';
import type { PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { pairs } from '../cli/words.js';
import { runTool } from '../system/tool.js';

/** The kind of resources to list if no resource or tag is named. */
export type ResourceCategory = 'resources' | 'stonith';

const TITLES = ['Full List of Resources:', 'Active Resources:'];

/** `pcs status resources`, `pcs resource status`, `pcs stonith status`: the resources of crm_mon's text. */
export async function resourceStatus(
  words: readonly string[],
  context: PcsContext,
  category: ResourceCategory = 'resources',
): Promise<PcsResult> {
  if (words.length > 2) throw new CommandLineError();
  const id = words.find((word) => !word.includes('='));
  const node = parseNodeOption(words.filter((word) => word !== id));
  const { status, output, errorOutput } = await runTool(context, 'crm_mon', [
    '--one-shot',
    ...(context.has('hide-inactive') ? [] : ['--inactive']),
    ...(id === undefined ? [] : ['--include', 'none,resources', '--resource', id]),
    ...(node === undefined ? [] : ['--node', node]),
  ]);
  // crm_mon exits with 0 if a CIB file is unusable.
  if (status !== 0 || (output === '' && errorOutput !== '')) {
    const what = id === undefined ? 'cluster status' : `status of '${id}'`;
    throw new Refused(`unable to get ${what} from crm_mon\n${`${output}${errorOutput}`.trimEnd()}`);
  }
  const clones = id === undefined && output.includes('Clone Set:') ? await fenceDeviceClones(context) : [];
  return { text: () => linesOf(output.split('\n'), id, node, category, clones) };
}

/** The ids of the clones of fence devices. crm_mon's summary of a clone names no agent. */
async function fenceDeviceClones(context: PcsContext): Promise<string[]> {
  return resourcesIn((await context.workspace()).cib)
    .filter((each) => each.isClone && each.within().every((member) => !member.isPrimitive || member.isFenceDevice))
    .map(({ id }) => id);
}

/** The node of `node=NAME`. */
function parseNodeOption(words: readonly string[]): string | undefined {
  const options = pairs(words);
  const other = [...options.keys()].find((name) => name !== 'node');
  if (other !== undefined) throw new CommandLineError(`Unknown option '${other}'`);
  const node = options.get('node');
  if (node === '') throw new Refused("missing value of 'node' option");
  return node;
}

/** Reads crm_mon's text, because `PCS_SETTINGS_crm_mon_exec` can name Pacemaker's own program. */
function linesOf(
  lines: readonly string[],
  id: string | undefined,
  node: string | undefined,
  category: ResourceCategory,
  deviceClones: readonly string[],
): readonly string[] {
  const none = category === 'stonith' ? 'NO stonith devices configured' : 'NO resources configured';
  if (lines.includes('  * No active resources')) return ['No active resources'];
  if (lines.includes('  * No resources')) {
    if (node !== undefined) return ['No active resources'];
    if (id !== undefined) throw new Refused(`resource or tag id '${id}' not found`);
    return [none];
  }
  const begin = lines.findIndex((line) => TITLES.includes(line));
  if (begin < 0) return [];
  const end = lines.indexOf('', begin);
  const listed = lines.slice(begin + 1, end < 0 ? undefined : end);
  let isInDeviceClone = false;
  const wanted = listed.filter((line) => {
    if (line.startsWith('  * ')) isInDeviceClone = deviceClones.some((each) => line.includes(`Clone Set: ${each} `));
    return id !== undefined || (isInDeviceClone || line.includes('stonith:')) === (category === 'stonith');
  });
  return wanted.length === 0 ? [none] : wanted;
}
