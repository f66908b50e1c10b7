/** The edits of both clients on weighted votes. */
import t from 'tap';
import { parseDocument, type Section, valuesAt } from '../../../../lib/corosync/document.js';
import { removeDevice, setDevice } from '../../../../lib/hosts/corosync/device.js';
import { addNode, removeNode } from '../../../../lib/hosts/corosync/nodes.js';
import { addDevice, removeDevice as removeByPcs, updateDevice } from '../../../../tools/pcs/corosync/edit.js';

type Edit = (root: Section) => unknown;

function edited(weights: readonly (number | string)[], quorum: string, edits: readonly Edit[]): string {
  const nodes = weights.map((votes, at) => `node {\nname: n${at + 1}\nnodeid: ${at + 1}\nquorum_votes: ${votes}\n}\n`);
  const root = parseDocument(`quorum {\n${quorum}\n}\nnodelist {\n${nodes.join('')}}\n`);
  for (const edit of edits) edit(root);
  return ['expected_votes', 'two_node', 'device.votes', 'auto_tie_breaker_node']
    .flatMap((name) => valuesAt(root, `quorum.${name}`).map((value) => `${name}=${value}`))
    .join(' ');
}

const add: Edit = (root) => addNode(root, ['10.0.0.9'], 'new');
const remove: Edit = (root) => removeNode(root, 'n3');
const crmDevice =
  (algorithm: 'lms' | 'ffsplit', tieBreaker = 'lowest'): Edit =>
  (root) =>
    setDevice(root, { host: 'q', port: '5403', algorithm, tieBreaker, tls: 'on' });
const options = (algorithm: string) => ({
  generic: new Map(),
  model: new Map([['algorithm', algorithm]]),
  heuristics: new Map(),
});
const pcsDevice =
  (algorithm: string): Edit =>
  (root) =>
    addDevice(root, 'net', options(algorithm));
const toLms: Edit = (root) => updateDevice(root, options('lms'));

const TIE = 'auto_tie_breaker: 1\n';

for (const [weights, quorum, edits, expected] of [
  [[3, 3, 1], 'expected_votes: 7', [add], 'expected_votes=8 two_node=0'],
  [[3, 1, 1, 1], 'expected_votes: 6', [remove], 'expected_votes=5 two_node=0'],
  [[3, 3, 1], 'expected_votes: 7', [remove], 'expected_votes=6 two_node=1'],
  [[3, 1, 1], '', [remove], 'two_node=0'],
  [[1, 1], 'two_node: 1\n}\nquorum {\nexpected_votes: 2\ntwo_node: 1', [add], 'expected_votes=3 two_node=0'],
  [[3, 1], '', [crmDevice('ffsplit')], 'expected_votes=5 two_node=0 device.votes=1'],
  [[3, 1], '', [crmDevice('lms'), add], 'expected_votes=9 two_node=0 device.votes=4'],
  [[3, 1], '', [crmDevice('lms'), removeDevice], 'expected_votes=4 two_node=0'],
  [[3, 1], '', [crmDevice('lms'), removeByPcs], 'expected_votes=4'],
  [[3, 1], '', [crmDevice('ffsplit'), toLms], 'expected_votes=7 device.votes=3'],
  [[1], 'expected_votes: 1', [crmDevice('ffsplit')], 'two_node=0 device.votes=1'],
  // pcs removes the weights when it adds a device.
  [[3, 3, 1], 'expected_votes: 7', [pcsDevice('lms')], 'expected_votes=5 device.votes=2'],
  [[1, 1, 1], '', [pcsDevice('lms')], ''],
  [[1, 1], 'two_node: 1', [pcsDevice('ffsplit')], 'device.votes=1'],
  [[1, 1, 1], '', [pcsDevice('ffsplit')], 'expected_votes=4 device.votes=1'],
  [[1, 1, 1], `${TIE}auto_tie_breaker_node: 3 2`, [remove], 'two_node=0 auto_tie_breaker_node=2'],
  [[1, 1, 1], `${TIE}auto_tie_breaker_node: 3`, [remove], 'two_node=0'],
  [[1, 1, 1], `${TIE}auto_tie_breaker_node: highest`, [remove], 'two_node=0 auto_tie_breaker_node=highest'],
  [[1, 1], `${TIE}last_man_standing: 1`, [add], /require wait_for_all/],
  [[1, 1], TIE, [crmDevice('ffsplit')], /cannot be combined with auto_tie_breaker/],
  [[1, 1, 1], '', [crmDevice('lms', '3'), remove], /n3 is the quorum device's tie breaker/],
  [[1, 'many'], 'expected_votes: 2', [add], /Invalid quorum_votes 'many'/],
] as const) {
  if (typeof expected === 'string') t.equal(edited(weights, quorum, edits), expected, `${weights}: ${expected}`);
  else t.throws(() => edited(weights, quorum, edits), expected);
}
