/** Open faults of files and other copies of the configuration. */
import { factsOf, without } from '../oracles/facts.js';
import { lastingFacts } from '../oracles/reverts.js';
import type { Violation } from '../oracles/violation.js';
import type { Run } from '../play/play.js';
import { does, EDIT_DB, type Entry, earlier, failsWith, finds, goesBy, inEither, witness } from './entry.js';

const STOP_APP = { kind: 'stop', target: 'app' } as const;
const COLLEAGUES_STOP = [{ kind: 'colleague writes', at: { step: 'pause', nth: 0 }, intent: STOP_APP }] as const;

/** After a refusal or a rollback, only the warning shows it, or the harm that its end would do. */
function endsOperatorsState(run: Run): boolean {
  const { before, after, pristine, output } = run;
  const earlier = factsOf(before.cib);
  const lost = without(lastingFacts(run), factsOf(pristine), factsOf(after.cib));
  const isHarmful = failsWith(run, /would fence \S+, which was stopped cleanly|refuses a change that would leave/);
  if (isHarmful && without(earlier, factsOf(pristine)).some((fact) => /disabled|unmanaged|maintenance/.test(fact)))
    return true;
  return lost.some((fact) => earlier.has(fact)) || (run.status !== 0 && output.includes('--keep-operations prevents'));
}

const exportsBy = ({ happened }: Run, ...routes: string[]): boolean =>
  happened.some(({ value }) => value.kind === 'colleague exports' && routes.includes(value.route));

/** Whether the copy that has reverted a change went by one of these routes. */
function revertsBy({ run, detail }: Violation, ...routes: string[]): boolean {
  if (!detail.startsWith('by the later copy')) return goesBy(run, ...routes);
  return exportsBy(run, ...routes);
}

const WITHOUT_BASE = ['shown file', 'redirected file', 'cibadmin --replace', 'imported file', 'crm_shadow'];
const FROM_GIT = ['applied file', 'loaded file'];

export const COPY_FAULTS: readonly Entry[] = [
  {
    name: "a file from git ends an operator's stop, ban, standby or maintenance mode",
    // All but the first are consequences.
    kinds: ["operator's state ended", 'answers differ', 'false refusal', 'false failure', 'second copy'],
    covers: inEither((run) => goesBy(run, ...FROM_GIT) && endsOperatorsState(run)),
    witness: witness(EDIT_DB, 'applied file', { circumstances: [earlier(STOP_APP)] }),
  },
  {
    name: "a copy that is not merged reverts a colleague's change",
    kinds: ["colleague's change reverted"],
    covers: (violation) => revertsBy(violation, ...WITHOUT_BASE, ...FROM_GIT),
    witness: witness(EDIT_DB, 'shown file', { interferences: COLLEAGUES_STOP }),
  },
  {
    name: 'a pushed file that was exported after a bump is not merged',
    kinds: ["colleague's change reverted"],
    covers: (violation) => revertsBy(violation, 'pushed file') && finds(violation.run, 'bump'),
    witness: witness(EDIT_DB, 'pushed file', { circumstances: [{ kind: 'bump' }], interferences: COLLEAGUES_STOP }),
  },
  {
    name: "`cib-push` reverts a colleague's change that arrives while it runs",
    kinds: ["colleague's change reverted"],
    covers: ({ run, detail }) =>
      goesBy(run, 'pushed file') &&
      !detail.startsWith('by the later copy') &&
      /cib-push.*^\[colleague\] \{/ms.test(run.transcript.join('\n')),
    witness: witness(EDIT_DB, 'pushed file', {
      interferences: [{ kind: 'colleague writes', at: { step: 'read', nth: 3 }, intent: STOP_APP }],
    }),
  },
  {
    name: 'the output of `show` has the temporary stop of a deletion or rename',
    kinds: ['leftover in a copy'],
    covers: ({ run, detail }) =>
      does(run, 'delete', 'rename') && exportsBy(run, 'shown file') && /^(?:\w+ is disabled(?:; )?)+$/.test(detail),
    witness: witness({ kind: 'rename', target: 'db' }, 'crm command', {
      interferences: [{ kind: 'colleague exports', at: { step: 'sleep', nth: 0 }, route: 'shown file' }],
    }),
  },
];
