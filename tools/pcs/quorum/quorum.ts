import { votersIn } from '../../../lib/corosync/votes.js';
import { checkQuorumSection } from '../../../lib/hosts/corosync/voters.js';
import type { PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { pairs } from '../cli/words.js';
import { INCOMPATIBLE_WITH_DEVICE, setQuorumOptions } from '../corosync/edit.js';
import { deviceModel, deviceOf, quorumOptions } from '../corosync/facts.js';
import { readCorosync } from '../corosync/file.js';
import { checkGroup, QUORUM } from '../corosync/options.js';
import { saveCorosync } from '../corosync/save.js';
import { wrongValue } from '../output/messages.js';
import { byCharacters, indented, joinOutputs, listed } from '../output/text.js';
import { runTool } from '../system/tool.js';
import { isInteger } from '../validation/values.js';

type Options = ReadonlyMap<string, string>;

const optionLines = (options: Options): string[] =>
  [...options].sort(([a], [b]) => byCharacters(a, b)).map(([name, value]) => `${name}: ${value}`);

/** `pcs quorum config` */
export function showConfiguration(context: PcsContext): PcsResult {
  const root = readCorosync(context);
  const options = optionLines(quorumOptions(root));
  const device = deviceOf(root);
  const heuristics = device ? optionLines(device.heuristics) : [];
  return {
    text: () => [
      ...(options.length > 0 ? ['Options:', ...indented(options)] : []),
      ...(device
        ? [
            'Device:',
            ...indented(optionLines(device.generic)),
            ...indented([`Model: ${device.model}`, ...indented(optionLines(device.options))]),
            ...(heuristics.length > 0 ? indented(['Heuristics:', ...indented(heuristics)]) : []),
          ]
        : []),
    ],
  };
}

/** `pcs quorum update` */
export async function updateOptions(words: readonly string[], context: PcsContext): Promise<void> {
  const options = pairs(words);
  if (options.size === 0) throw new CommandLineError();
  const root = readCorosync(context);
  checkQuorumOptions(context, options, quorumOptions(root), deviceModel(root) !== undefined, true);
  context.reports.check();
  setQuorumOptions(root, options);
  if (options.get('last_man_standing') === '1' && votersIn(root).some(({ votes }) => votes !== 1))
    context.reports.forceableError("Quorum option 'last_man_standing' requires that each node has exactly one vote");
  if (!context.has('corosync_conf')) checkQuorumSection(root);
  await saveCorosync(context, root, { stopped: true });
}

/**
 * @param current the current options
 * @param removable an empty value removes an option
 */
export function checkQuorumOptions(
  { reports }: PcsContext,
  options: Options,
  current: Options,
  hasDevice: boolean,
  removable: boolean,
): void {
  checkGroup(reports, options, QUORUM, { removable });
  const conflicting = hasDevice ? [...options.keys()].filter((name) => INCOMPATIBLE_WITH_DEVICE.includes(name)) : [];
  if (conflicting.length > 0) {
    reports.error(`These options cannot be set when the cluster uses a quorum device: ${listed(conflicting)}`);
  }
  const window = options.get('last_man_standing_window') || '0';
  const isLastManStanding = ((options.get('last_man_standing') ?? current.get('last_man_standing')) || '0') !== '0';
  if (window !== '0' && !isLastManStanding) {
    reports.error(
      "If quorum option 'last_man_standing_window' is enabled, quorum option 'last_man_standing' must be enabled as well",
    );
  }
}

/** `pcs quorum status` */
export async function status(context: PcsContext): Promise<PcsResult> {
  const { status: code, output, errorOutput } = await runTool(context, 'corosync-quorumtool', ['-p']);
  // Exit status 2 only reports the quorum state, and is not an error.
  if (code === 1 || code > 2) throw new Refused(`Unable to get quorum status: ${joinOutputs(errorOutput, output)}`);
  return { text: () => [output] };
}

/** `pcs quorum expected-votes` */
export async function expectVotes(words: readonly string[], context: PcsContext): Promise<void> {
  const [votes = ''] = words;
  if (words.length !== 1) throw new CommandLineError();
  if (!isInteger(votes, 1)) throw new Refused(wrongValue('expected votes', votes, 'positive integer'));
  const { status: code, output, errorOutput } = await runTool(context, 'corosync-quorumtool', ['-e', votes]);
  if (code !== 0) throw new Refused(`Unable to set expected votes: ${joinOutputs(errorOutput, output)}`);
}
