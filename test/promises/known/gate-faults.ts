/** Open faults by which a harmful change passes, or a route refuses what another accepts. */
import { type Intent, REMOTE_NODE } from '../cases/case.js';
import { constraintsIn, elementsNamed, resourceIn } from '../cases/edits.js';
import { factsOf, without } from '../oracles/facts.js';
import { awaitsFencing, isMistyped, isRefused } from '../oracles/fairness.js';
import type { Run } from '../play/play.js';
import { does, type Entry, failsWith, finds, goesBy, inEither, witness } from './entry.js';

const UNMANAGE_DB = { kind: 'manage', target: 'db', isOn: false } as const;
const MANAGE_DB = { ...UNMANAGE_DB, isOn: true } as const;
const LEFT_RUNNING = [{ kind: 'stopped node', node: 'node1', after: UNMANAGE_DB }] as const;
const HARMS = ['second copy', 'healthy node fenced', 'answers differ'] as const;

const isTool = (run: Run): boolean => /^(?:tool|cibadmin|crm_shadow)/.test(run.way.route);

const isEndOfMaintenance = (intent: Intent): boolean =>
  'isOn' in intent && (intent.kind === 'manage' ? intent.isOn : intent.kind.startsWith('maintain') && !intent.isOn);
const endsMaintenance = ({ given }: Run): boolean => given.change.some(isEndOfMaintenance);

const hasDoneHarm = ({ secondCopies, fencings }: Run): boolean =>
  secondCopies.length > 0 || fencings.some(({ wasHealthy }) => wasHealthy);

/** Whether the command fails because of the service that an operator has stopped or moved by hand. */
const blamesMoved = (run: Run): boolean =>
  run.given.circumstances.some(
    (each) => each.kind === 'by hand' && failsWith(run, new RegExp(`(?:of|running:) (?:\\S+, )*${each.target}\\b`)),
  );

const dropsConstraints = (run: Run, other: Run): boolean =>
  goesBy(run, 'pcs', 'page') && constraintsIn(run.after.cib).length < constraintsIn(other.after.cib).length;

const deletesRemote = ({ given }: Run): boolean =>
  given.change.some((each) => each.kind === 'delete' && each.target === REMOTE_NODE);

const fencesRemote = ({ fencings }: Run): boolean => fencings.some(({ node }) => node === REMOTE_NODE);

const isSuspended = (fact: string): boolean => /unmanaged|maintenance/.test(fact);

/** Whether the change ends maintenance mode, by a command or by a file that lacks it. */
const resumes = ({ before, after }: Run): boolean => without(factsOf(before.cib), factsOf(after.cib)).some(isSuspended);

/** Before the change, or by the first step of its deletion, which leaves unmanaged resources running. */
const isRemoteStopped = (run: Run): boolean =>
  !run.before.places.has(REMOTE_NODE) || (deletesRemote(run) && resumes(run));

const stopsOthers = ({ before, after }: Run): boolean =>
  [...before.places.keys()].some((name) => !after.places.has(name) && factsOf(after.cib).has(`${name} exists`));

const hasStaleTag = ({ after: { cib } }: Run): boolean =>
  elementsNamed(cib, 'obj_ref').some(({ id = '' }) => !resourceIn(cib, id));

export const GATE_FAULTS: readonly Entry[] = [
  {
    name: 'the end of maintenance mode trusts a state that an operator has changed by hand',
    kinds: ['second copy', 'false failure', 'answers differ'],
    covers: inEither((run) => finds(run, 'by hand') && endsMaintenance(run) && (hasDoneHarm(run) || blamesMoved(run))),
    witness: witness(MANAGE_DB, 'crm command', {
      circumstances: [{ kind: 'by hand', target: 'db', after: UNMANAGE_DB, node: 'node2' }],
    }),
  },
  {
    name: 'a remote node that was stopped cleanly is fenced',
    kinds: HARMS,
    covers: inEither((run) => fencesRemote(run) && isRemoteStopped(run)),
    witness: witness(MANAGE_DB, 'crm command', {
      constraints: [{ type: 'location', target: 'db', node: REMOTE_NODE, score: '50', spelling: 'id' }],
      circumstances: [{ kind: 'stopped node', node: REMOTE_NODE, after: UNMANAGE_DB }],
    }),
  },
  {
    name: 'a remote node is fenced if the host of its connection is lost during a restart of that connection',
    kinds: ['healthy node fenced'],
    covers: ({ run }) =>
      fencesRemote(run) &&
      run.given.change.some((each) => each.kind === 'restart' && each.target === REMOTE_NODE) &&
      run.happened.some(({ value }) => value.kind === 'node dies'),
    witness: witness({ kind: 'restart', target: REMOTE_NODE }, 'library', {
      constraints: [
        { type: 'location', target: 'db', node: REMOTE_NODE, score: '50', spelling: 'id' },
        { type: 'location', target: REMOTE_NODE, node: 'node1', score: '50', spelling: 'id' },
      ],
      interferences: [{ kind: 'node dies', at: { step: 'pause', nth: 0 }, node: 'node1' }],
    }),
  },
  {
    name: 'a rename starts a second copy beside a node that was stopped in maintenance mode',
    kinds: ['second copy', 'answers differ'],
    covers: inEither(
      (run) =>
        does(run, 'rename') &&
        hasDoneHarm(run) &&
        run.given.circumstances.some((each) => each.kind === 'stopped node' && each.after?.kind === 'maintain node'),
    ),
    witness: witness({ kind: 'rename', target: 'db' }, 'crm command', {
      circumstances: [
        { kind: 'stopped node', node: 'node1', after: { kind: 'maintain node', node: 'node1', isOn: true } },
      ],
    }),
  },
  {
    name: 'without fencing, the end of maintenance mode starts a second copy beside a stopped node',
    kinds: ['second copy', 'answers differ'],
    covers: inEither(
      (run) => !run.given.configuration.hasFencing && finds(run, 'stopped node') && resumes(run) && hasDoneHarm(run),
    ),
    witness: witness(MANAGE_DB, 'crm command', { hasFencing: false, circumstances: LEFT_RUNNING }),
  },
  {
    name: 'erasing or ignoring the record of an absent node starts a second copy',
    kinds: ['second copy', 'answers differ'],
    covers: inEither(
      (run) =>
        hasDoneHarm(run) &&
        finds(run, 'stopped node', 'lost node') &&
        (does(run, 'refresh', 'cleanup', 'remove node') ||
          run.given.change.some((intent) => intent.kind === 'property' && intent.name === 'fencing-enabled')),
    ),
    witness: witness({ kind: 'property', name: 'fencing-enabled', value: 'false' }, 'crm command', {
      circumstances: [{ kind: 'lost node', node: 'node1', isFenced: false }],
    }),
  },
  {
    name: 'a low-level tool does harm to a blocked or unmanaged resource that crm refuses',
    kinds: HARMS,
    covers: inEither(
      (run) =>
        isTool(run) &&
        hasDoneHarm(run) &&
        finds(run, 'stopped node', 'blocked', 'by hand') &&
        (endsMaintenance(run) || does(run, 'delete', 'rename')),
    ),
    witness: witness(MANAGE_DB, 'crm_shadow', { circumstances: LEFT_RUNNING }),
  },
  {
    name: 'a low-level tool removes a resource whose dependant is blocked',
    kinds: ['answers differ'],
    covers: ({ run, other = run }) =>
      [run, other].some((each) => isTool(each) && each.status === 0) &&
      [run, other].some((each) => failsWith(each, /cannot stop, because a dependant is blocked/)),
    witness: witness({ kind: 'delete', target: 'fs' }, 'cibadmin', {
      otherRoute: 'crm command',
      circumstances: [{ kind: 'blocked', target: 'ip' }],
    }),
  },
  {
    name: 'a deletion stops the dependants that remain, which cannot start while a fencing fails',
    kinds: ['answers differ'],
    covers: inEither((run) => does(run, 'delete') && awaitsFencing(run.given) && stopsOthers(run)),
    witness: witness({ kind: 'delete', target: 'fs' }, 'crm command', {
      otherRoute: 'tool',
      circumstances: [{ kind: 'lost node', node: 'node3', isFenced: false }],
    }),
  },
  {
    name: "a manual start runs beside the cluster's copy",
    kinds: ['second copy', 'answers differ'],
    covers: inEither((run) => does(run, 'start by hand') && hasDoneHarm(run)),
    witness: witness({ kind: 'start by hand', target: 'db' }, 'pcs'),
  },
  {
    name: 'a misspelled name is refused by some routes only',
    kinds: ['answers differ'],
    covers: ({ run, other = run }) => run.given.change.some(isMistyped) && isRefused(run) !== isRefused(other),
    witness: witness({ kind: 'property', name: 'maintenence-mode', value: 'true' }, 'tool', { otherRoute: 'pcs' }),
  },
  {
    name: "pcs ends an operator's stop or maintenance mode of a group when it dissolves the group",
    kinds: ["operator's state ended"],
    covers: ({ run }) => does(run, 'ungroup') && /side effect on .* no longer applies/.test(run.output),
    witness: witness({ kind: 'ungroup', target: 'shop' }, 'pcs', {
      circumstances: [{ kind: 'earlier', intent: { kind: 'stop', target: 'shop' } }],
    }),
  },
  {
    name: 'pcs drops the constraints on a tag when it dissolves the tagged group',
    kinds: ['answers differ'],
    covers: ({ run, other = run }) =>
      does(run, 'ungroup') &&
      (dropsConstraints(run, other) || dropsConstraints(other, run)) &&
      run.given.configuration.constraints.some(({ target, spelling }) => target === 'shop' && spelling === 'tag'),
    witness: witness({ kind: 'ungroup', target: 'shop' }, 'pcs', {
      otherRoute: 'crm command',
      constraints: [{ type: 'order', target: 'shop', other: 'db', spelling: 'tag' }],
    }),
  },
  {
    name: 'a low-level tool deletes a resource, and leaves its tag',
    kinds: ['answers differ'],
    covers: inEither((run) => isTool(run) && does(run, 'delete') && hasStaleTag(run)),
    witness: witness({ kind: 'delete', target: 'db' }, 'tool', {
      otherRoute: 'pcs',
      constraints: [{ type: 'ticket', target: 'db', spelling: 'tag' }],
    }),
  },
  {
    name: "a constraint on a template keeps the template's last resource from being deleted",
    kinds: ['false refusal', 'answers differ'],
    covers: inEither((run) => does(run, 'delete') && failsWith(run, /-base' is not a valid resource or tag/)),
    witness: witness({ kind: 'delete', target: 'app' }, 'crm command', {
      constraints: [{ type: 'location', target: 'app', node: 'node1', score: '50', spelling: 'template' }],
    }),
  },
];
