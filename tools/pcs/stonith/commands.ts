import { agentAsJson } from '../agents/data.js';
import { description } from '../cib/commands.js';
import type { Noun, PcsCommand, PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { deprecatedAlias } from '../cli/older.js';
import { exclusive } from '../cli/parse.js';
import { pairs, rejectDuplicates } from '../cli/words.js';
import { defaultsNoun } from '../defaults/commands.js';
import { OPERATION_DEFAULTS, RESOURCE_DEFAULTS } from '../defaults/edit.js';
import { indented, listed, plural } from '../output/text.js';
import { configuredResources } from '../resource/config/config.js';
import { setEnabled } from '../resource/enable-manage.js';
import { failcount } from '../resource/failcount.js';
import { findResources } from '../resource/find.js';
import { changeMeta } from '../resource/meta.js';
import { cleanup, refresh } from '../resource/operate.js';
import { addOperation, deleteOperation } from '../resource/operation-commands.js';
import { removeResources } from '../resource/removal.js';
import { updateResource } from '../resource/update.js';
import { resourceStatus } from '../status/resources.js';
import { create } from './create.js';
import { isFenceDevice, warnOfResources } from './find.js';
import { LEVEL } from './levels.js';
import { confirm, describe, fence, HISTORY, list } from './operate.js';
import { SBD } from './sbd.js';
import { updateDisks } from './scsi.js';
import { levelCommands, levelLines, levelsData } from './topology.js';

const config: PcsCommand = {
  syntax: '[<stonith id>]... [--output-format text|cmd|json]',
  help: 'Show the configuration of fence devices and fencing levels.',
  options: ['f', 'show-secrets'],
  formats: ['cmd', 'json'],
  async run(words, context): Promise<PcsResult> {
    const devices = await configuredResources('stonith', words, context);
    const levels = levelsData((await context.workspace()).cib);
    if (context.value('output-format') === 'json') {
      context.reports.warning(
        "Fencing levels are not included because this command could only export stonith configuration previously. This cannot be changed to avoid breaking existing tooling. To export fencing levels, run 'pcs stonith level config --output-format=json'",
      );
    }
    return {
      ...devices,
      text: () => [...devices.text(), ...levelsSection(levelLines(levels))],
      cmd: () => [...(devices.cmd?.() ?? []), ...levelCommands(levels, context.reports)],
    };
  },
};

const levelsSection = (lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : ['', 'Fencing Levels:', ...indented(lines)];

const status: PcsCommand = {
  syntax: '[<resource id | tag id>] [node=<node>] [--hide-inactive]',
  help: 'Show the status of fence devices, and the fencing levels.',
  options: ['f', 'hide-inactive'],
  async run(words, context): Promise<PcsResult> {
    const devices = await resourceStatus(words, context, 'stonith');
    if (words.length > 0) return devices;
    const levels = levelLines(levelsData((await context.workspace()).cib));
    return { ...devices, text: () => [...devices.text(), ...levelsSection(levels)] };
  },
};

async function removeDevices(ids: readonly string[], context: PcsContext): Promise<void> {
  if (ids.length === 0) throw new CommandLineError();
  rejectDuplicates(ids);
  const { cib } = await context.workspace();
  const missing = ids.filter((id) => findResources(cib, [id]).length === 0);
  if (missing.length > 0) {
    throw new CommandLineError(`Unable to find stonith ${plural(missing, 'resource')}: ${listed(missing)}`);
  }
  warnOfResources(context, cib, ids, 'pcs resource remove');
  const stopsFirst = context.isAboutCluster && !context.has('force') && !findResources(cib, ids).every(isFenceDevice);
  await removeResources(context, ids, { stopsFirst });
}

const remove: PcsCommand = {
  syntax: '<stonith id>...',
  help: 'Remove fence devices, also from fencing levels.',
  options: ['f', 'force'],
  run: removeDevices,
};

/**
 * Adapts a resource command to fence devices.
 * @param instead the command to suggest for other resources
 */
const forDevices =
  (instead: string, run: (words: readonly string[], context: PcsContext) => Promise<void>): PcsCommand['run'] =>
  async (words, context) => {
    if (words.length === 0) throw new CommandLineError();
    warnOfResources(context, (await context.workspace()).cib, words.slice(0, 1), `pcs resource ${instead}`);
    await run(words, context);
  };

const enableCommand = (on: boolean): PcsCommand => ({
  syntax: '<stonith id>...',
  help: on ? 'Enable fence devices.' : 'Disable fence devices.',
  options: on ? ['f', 'wait'] : ['f', 'force', 'wait'],
  ...(on ? {} : { changed: '0.12' }),
  async run(ids, context) {
    const verb = on ? 'enable' : 'disable';
    if (ids.length === 0) throw new CommandLineError(`You must specify stonith resource(s) to ${verb}`);
    warnOfResources(context, (await context.workspace()).cib, ids, `pcs resource ${verb}`);
    await setEnabled(context, ids, on);
  },
});

const removeOperation: PcsCommand = {
  syntax: '<stonith id> <operation action> [<option>=<value>]...',
  help: 'Remove an operation from a fence device.',
  options: ['f'],
  run: forDevices('op delete', deleteOperation),
};

export const STONITH: Noun = {
  otherwise: 'status',
  commands: {
    status,
    config,
    show: {
      ...config,
      hidden: true,
      options: ['f', 'full', 'hide-inactive'],
      run: (words, context) =>
        words.length === 0 && !context.has('full') && (context.value('output-format') ?? 'text') === 'text'
          ? deprecatedAlias('stonith status', status).run(words, context)
          : deprecatedAlias('stonith config', config).run(words, context),
    },
    create: {
      syntax:
        '<stonith id> <stonith device type> [<option>=<value>]... [op <operation> <option>=<value>...]... [meta <option>=<value>...]',
      help: 'Create a fence device.',
      options: ['f', 'force', 'disabled', 'no-default-ops', 'agent-validation', 'wait'],
      changed: '0.12',
      run: create,
    },
    update: {
      syntax: '<stonith id> [<option>=<value>]... [op [<operation> <option>=<value>...]...] [meta <option>=<value>...]',
      help: 'Change parameters, operations and meta-attributes of a fence device; an empty value removes one.',
      options: ['f', 'force', 'agent-validation', 'wait'],
      run: forDevices('update', updateResource),
    },
    delete: remove,
    remove,
    enable: enableCommand(true),
    disable: enableCommand(false),
    meta: {
      syntax: '<stonith id> <meta attributes>',
      help: 'Set meta-attributes of a fence device; an empty value removes one.',
      options: ['f', 'force', 'wait'],
      run: forDevices('meta', async ([id = '', ...words], context) => {
        exclusive(context.given, 'f', 'wait');
        await changeMeta(context, id, pairs(words));
      }),
    },
    op: {
      commands: {
        add: {
          syntax: '<stonith id> <operation action> [<option>=<value>]...',
          help: 'Add an operation to a fence device.',
          options: ['f', 'force'],
          run: forDevices('op add', addOperation),
        },
        delete: removeOperation,
        remove: removeOperation,
        defaults: defaultsNoun(OPERATION_DEFAULTS),
      },
    },
    defaults: defaultsNoun(RESOURCE_DEFAULTS),
    level: LEVEL,
    list,
    describe,
    description: description('stonith'),
    fence,
    confirm,
    history: HISTORY,
    get_fence_agent_info: agentAsJson,
    'update-scsi-devices': {
      actsLive: true,
      syntax: '<stonith id> (set <device-path>...) | (add <device-path>...) (delete|remove <device-path>...)',
      help: 'Change the disks of a fence_scsi or fence_mpath device without restarting it or dependent resources.',
      options: ['request-timeout', 'skip-offline'],
      run: updateDisks,
    },
    sbd: SBD,
    cleanup,
    refresh,
    failcount: { otherwise: 'show', commands: { show: failcount } },
  },
};
