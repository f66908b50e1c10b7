/** Open faults by which a harmful change passes, or a route refuses what another accepts. */
import { type Intent, REMOTE_NODE } from '../cases/case.js';
import { factsOf } from '../oracles/facts.js';
import { awaitsFencing } from '../oracles/fairness.js';
import type { Run } from '../play/play.js';
import { does, type Entry, failsWith, finds, inEither, witness } from './entry.js';

const UNMANAGE_DB = { kind: 'manage', target: 'db', isOn: false } as const;
const MANAGE_DB = { ...UNMANAGE_DB, isOn: true } as const;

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

const fencesRemote = ({ fencings }: Run): boolean => fencings.some(({ node }) => node === REMOTE_NODE);

const stopsOthers = ({ before, after }: Run): boolean =>
  [...before.places.keys()].some((name) => !after.places.has(name) && factsOf(after.cib).has(`${name} exists`));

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
    name: 'a deletion stops the dependants that remain, which cannot start while a fencing fails',
    kinds: ['answers differ'],
    covers: inEither((run) => does(run, 'delete') && awaitsFencing(run.given) && stopsOthers(run)),
    witness: witness({ kind: 'delete', target: 'fs' }, 'crm command', {
      otherRoute: 'tool',
      circumstances: [{ kind: 'lost node', node: 'node3', isFenced: false }],
    }),
  },
];
