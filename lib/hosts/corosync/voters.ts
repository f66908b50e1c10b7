/** The quorum options that follow from the nodes' votes and the quorum device. See votequorum(5). */

import { CibError } from '../../../cib/result/error.js';
import { type Section, sectionsAt, sectionsIn, valuesAt } from '../../corosync/document.js';
import { hasDevice } from '../../corosync/stack.js';
import { quorumOption, votersIn } from '../../corosync/votes.js';
import { ensureSections, setValues } from './edit.js';

/** crm writes every derived option. pcs omits those that Corosync derives correctly itself. */
export type OptionStyle = 'explicit' | 'minimal';

const isOn = (root: Section, name: string): boolean => Number(quorumOption(root, name) ?? 0) !== 0;

function setOption(root: Section, name: string, value: string | undefined): void {
  const sections = value ? ensureSections(root, 'quorum') : sectionsIn(root, 'quorum');
  if (sections.length > 0) setValues(sections, [[name, value]]);
}

export const totalVotes = (root: Section): number => votersIn(root).reduce((sum, { votes }) => sum + votes, 0);

/** Two nodes need `two_node`, unless a quorum device, `auto_tie_breaker` or unequal votes decide between them. */
export function updateTwoNode(root: Section, style: OptionStyle): void {
  const nodes = votersIn(root);
  const isTied = nodes.length === 2 && (nodes[0]?.votes === nodes[1]?.votes || isOn(root, 'two_node'));
  if (isTied && !isOn(root, 'auto_tie_breaker') && !hasDevice(root)) setOption(root, 'two_node', '1');
  else setOption(root, 'two_node', style === 'explicit' ? '0' : undefined);
}

/**
 * Recalculates the votes after the nodes or the quorum device change.
 * @throws CibError as `checkQuorumSection`
 */
export function updateVotes(root: Section, style: OptionStyle = 'explicit'): void {
  checkQuorumSection(root);
  updateTwoNode(root, style);
  const nodes = votersIn(root);
  const total = totalVotes(root);
  if (nodes.length === 0) return;
  // Drop removed nodes from the tie breaker list: a new node could reuse the id and become the tie breaker.
  const preferred = quorumOption(root, 'auto_tie_breaker_node')?.match(/\d+/g);
  const remaining = preferred?.filter((each) => nodes.some(({ id }) => id === Number(each)));
  if (remaining) setOption(root, 'auto_tie_breaker_node', remaining.join(' '));
  const hasExpected = quorumOption(root, 'expected_votes') !== undefined;
  if (hasDevice(root)) updateDeviceVotes(root, hasExpected || style === 'explicit');
  else if (hasExpected) setOption(root, 'expected_votes', String(total));
}

/** With `lms`, any one node has quorum together with the device. */
function updateDeviceVotes(root: Section, isExplicit: boolean): void {
  const total = totalVotes(root);
  const given = quorumOption(root, 'device.votes');
  if (!isExplicit && given === undefined && total === votersIn(root).length) return;
  const netModelVotes = quorumOption(root, 'device.net.algorithm') === 'lms' ? total - 1 : 1;
  const votes = quorumOption(root, 'device.model') === 'net' ? netModelVotes : Number(given ?? 1);
  setValues(sectionsAt(root, ['quorum', 'device']), [['votes', String(votes)]]);
  // Corosync's own total omits votes that the file gives to the device.
  const allowsTwoQuorums = total + votes >= 2 * (Math.floor(total / 2) + 1);
  // Corosync rejects `expected_votes` if there is a device and the nodes have only one vote in total.
  if (isExplicit || allowsTwoQuorums) setOption(root, 'expected_votes', total < 2 ? undefined : String(total + votes));
}

interface QuorumError {
  readonly text: string;
  readonly remedy: string;
}

/** Why Corosync would not start with a file. `corosync -t` does not check this section. */
export const quorumSectionError = (root: Section): QuorumError | undefined =>
  chosenOptionsError(root) ?? (hasDevice(root) ? derivedOptionsError(root) : undefined);

/**
 * Checks the options that `updateVotes` does not derive.
 * @throws CibError `EINVAL`
 */
export function checkQuorumSection(root: Section): void {
  const error = chosenOptionsError(root);
  if (error) throw new CibError('EINVAL', `${error.text}: ${error.remedy}`);
}

function chosenOptionsError(root: Section): QuorumError | undefined {
  const invalid = valuesAt(root, 'nodelist.node.quorum_votes').find((votes) => !/^\d+$/.test(votes));
  if (invalid !== undefined)
    return { text: `Invalid quorum_votes '${invalid}' in corosync.conf`, remedy: 'expected a number' };
  const conflict = ['auto_tie_breaker', 'last_man_standing', 'allow_downscale'].find((name) => isOn(root, name));
  if (conflict && hasDevice(root))
    return {
      text: `A quorum device cannot be combined with ${conflict}`,
      remedy: 'turn that off and restart the cluster first',
    };
  const needsAll = isOn(root, 'auto_tie_breaker') && isOn(root, 'last_man_standing') && totalVotes(root) % 2 === 1;
  if (!needsAll || isOn(root, 'wait_for_all')) return undefined;
  const text = 'With an odd number of votes, auto_tie_breaker and last_man_standing require wait_for_all';
  return { text, remedy: 'set it while the cluster is stopped' };
}

/** Checks the options that `updateVotes` derives, in a file with a quorum device. */
function derivedOptionsError(root: Section): QuorumError | undefined {
  if (isOn(root, 'two_node'))
    return { text: 'A quorum device cannot be combined with two_node', remedy: 'set quorum.two_node to 0' };
  const expected = Number(quorumOption(root, 'expected_votes') ?? 0);
  const given = quorumOption(root, 'device.votes');
  if (given === undefined && (expected > 0 || totalVotes(root) !== votersIn(root).length))
    return { text: 'quorum.device.votes is required with expected_votes or weighted votes', remedy: 'set it' };
  const votes = Number(given ?? 0);
  if (votes === 0 || expected === 0 || expected >= votes + 2) return undefined;
  return {
    text: `expected_votes (${expected}) is too low for the quorum device`,
    remedy: `set it to at least ${votes + 2}`,
  };
}
