/** The faults that the law finds, and that are not fixed yet. Delete an entry together with its fault. */
import { factsOf, without } from '../oracles/facts.js';
import { hasHappened } from '../oracles/verdict.js';
import type { Run } from '../play/play.js';
import { does, type Entry, earlier, failsWith, goesBy, inEither, witness } from './entry.js';

const PAUSE = { step: 'pause', nth: 0 } as const;
const STOP_APP = { kind: 'stop', target: 'app' } as const;
const EDIT_DB = { kind: 'parameter', target: 'db', value: 'edited' } as const;

const hasOperatorsState = ({ before, pristine }: Run): boolean =>
  without(factsOf(before.cib), factsOf(pristine)).length > 0;

/** The routes whose files record no base. */
const UNMERGED = ['shown file', 'redirected file', 'cibadmin --replace', 'imported file', 'crm_shadow'];

export const OPEN_FAULTS: readonly Entry[] = [
  {
    name: "a file from git ends an operator's stop, ban, standby or maintenance mode",
    kinds: ["operator's state ended", 'answers differ', 'false refusal', 'false failure', 'outage confirmed'],
    covers: inEither((run) => goesBy(run, 'applied file', 'loaded file') && hasOperatorsState(run)),
    witness: witness(EDIT_DB, 'applied file', { circumstances: [earlier(STOP_APP)] }),
  },
  {
    name: "a copy without a base reverts a colleague's change",
    kinds: ["colleague's change reverted"],
    covers: ({ run, detail }) =>
      detail.startsWith('by the later copy')
        ? run.happened.some(({ value }) => value.kind === 'colleague exports' && UNMERGED.includes(value.route))
        : goesBy(run, ...UNMERGED, 'applied file', 'loaded file'),
    witness: witness(EDIT_DB, 'shown file', {
      interferences: [{ kind: 'colleague writes', at: PAUSE, intent: STOP_APP }],
    }),
  },
  {
    name: "a manual start runs beside the cluster's copy",
    kinds: ['second copy', 'answers differ'],
    covers: ({ run }) => does(run, 'start by hand'),
    witness: witness({ kind: 'start by hand', target: 'db' }, 'pcs'),
  },
  {
    name: "a constraint on a template keeps the template's last resource from being deleted",
    kinds: ['false refusal', 'answers differ'],
    covers: inEither((run) => does(run, 'delete') && failsWith(run, /-base' is not a valid resource or tag/)),
    witness: witness({ kind: 'delete', target: 'app' }, 'crm command', {
      constraints: [{ type: 'location', target: 'app', node: 'node1', score: '50', spelling: 'template' }],
    }),
  },
  {
    name: 'a restart or move succeeds although a start has failed',
    kinds: ['failure confirmed'],
    covers: ({ run }) => does(run, 'restart', 'move and clear', 'relocate') && run.way.follow === 'no',
    witness: witness({ kind: 'restart', target: 'db' }, 'crm command', {
      interferences: [{ kind: 'agent fails', target: 'db', action: 'start', isLasting: false }],
    }),
  },
  {
    name: 'a killed move or relocation leaves its constraint',
    kinds: ['leftover'],
    covers: ({ run, detail }) =>
      does(run, 'move and clear', 'relocate') && hasHappened(run, 'SIGKILL', 'SIGHUP') && /^constraint /.test(detail),
    witness: witness({ kind: 'move and clear', target: 'db', node: 'node3' }, 'crm command', {
      interferences: [{ kind: 'SIGKILL', write: 0 }],
    }),
  },
  {
    name: 'a killed deletion or rename leaves its resource stopped',
    kinds: ['leftover'],
    covers: ({ run }) =>
      does(run, 'delete', 'rename') && hasHappened(run, 'SIGKILL') && !['rollback', 'soak'].includes(run.way.follow),
    witness: witness({ kind: 'rename', target: 'db' }, 'crm command', {
      interferences: [{ kind: 'SIGKILL', write: 0 }],
    }),
  },
];
