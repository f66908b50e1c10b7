/** Mutants of crm's questions and reports, which `stack/consent.ts` has to find. */
import type { Break } from './breaks.js';

const UNCONSENTED = /^interrupted without consent/;

export const CONSENT_BREAKS: readonly Break[] = [
  {
    name: 'consent: there is no second plan after a question',
    story: 'consent',
    file: 'lib/editing/transaction/review.js',
    from: '!isSameVersion(version, now.version)',
    to: 'false',
    violation: UNCONSENTED,
    seed: 5,
    isQuick: true,
  },
  {
    name: 'consent: a move requests whatever follows from it',
    story: 'consent',
    file: 'shell/change/consent.js',
    from: 'drained.has(from) ||',
    to: "drained.has(from) || intents.some(({ kind }) => kind === 'move') ||",
    violation: UNCONSENTED,
    seed: 4,
    isQuick: true,
  },
  {
    name: 'consent: a yes covers all later plans',
    story: 'consent',
    file: 'shell/change/consent.js',
    from: 'const unseen = effects.filter(',
    to: 'const unseen = this.approved.size > 0 ? [] : effects.filter(',
    violation: UNCONSENTED,
    seed: 5,
  },
  {
    name: 'consent: a no is ignored',
    story: 'consent',
    file: 'shell/change/review.js',
    from: 'throw cancelled();',
    to: 'return true;',
    violation: /^(?:agents ran|the CIB has changed) after a no/,
    seed: 21,
  },
  {
    name: 'consent: a refresh does not say what it has found',
    story: 'consent',
    file: 'lib/outcome/outcome.js',
    from: '...shortened(found),',
    to: '',
    violation: /^not reported/,
    seed: 11,
  },
];
