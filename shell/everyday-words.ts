/**
 * Words that users know from other tools or from their task, and the commands and options that `help` offers for them.
 * The error for an unknown command names the first.
 */
export const EVERYDAY_WORDS: Readonly<Record<string, readonly string[]>> = {
  'rollback, roll back, revert, undo, go back': [
    'cib undo',
    'configure rollback',
    'cib restore',
    'configure undo',
    'cib confirm',
  ],
  'preview, dry run, dryrun, what if, simulate, plan': [
    '--dry-run',
    'cib plan',
    'configure impact',
    'configure apply',
    'cibstatus simulate',
  ],
  'search, grep, find, flat, query': ['configure show', 'configure xpath', 'get', 'resource locate', 'ra list'],
  'drain, evacuate, cordon': ['node standby', 'node online', 'node maintenance'],
  'uncordon, unstandby': ['node online', 'node ready'],
  'failover, fail over, switchover, switch over, failback, relocate': [
    'resource move',
    'resource clear',
    'node standby',
    'audit',
    'test',
    'history incidents',
    'history why',
  ],
  'wait, until, block, assert': ['--wait', 'expect', 'cluster wait_for_startup'],
  'draft, branch, sandbox, review, shadow': ['cib new', 'cib diff', 'cib plan', 'cib commit', '--cib'],
  'discard, abort, cancel': ['configure refresh', 'configure undo', 'cib reset'],
  'change, modify, update': ['configure set', 'configure unset', 'configure edit'],
  'add, create': ['configure primitive', 'configure group', 'configure clone', 'configure set', 'cluster join'],
  duplicate: ['configure copy'],
  'remove, destroy': ['configure delete', 'configure unset', 'resource clear', 'cluster remove'],
  'backup, export, dump': ['configure save', 'snapshot', 'cib restore', 'configure load'],
  'revision, revisions, changelog, who': ['cib log', 'cib show', 'configure blame'],
  'troubleshoot, debug, diagnose, explain, broken': ['resource why', 'cluster health', 'history why', 'resource trace'],
  'failed, failure, failures, error, errors': ['get', 'resource why', 'resource cleanup', 'resource failcount'],
  'json, scripting, automation': ['get', 'expect', '--opt', 'schema'],
  'pause, freeze': ['resource maintenance', 'resource unmanage', 'node maintenance', 'maintenance on'],
  enable: ['resource start'],
  disable: ['resource stop'],
  'stash, park': ['cib new'],
  'replace, substitute': ['configure filter', 'configure set'],
  merge: ['cib commit', 'cib rebase'],
  'reboot, stonith': ['node fence', 'node standby', 'cluster patch'],
  'pin, prefer, affinity': ['configure location', 'configure colocation', 'resource move'],
  'dependency, depends': ['configure order', 'configure colocation', 'configure group'],
  lint: ['check', 'verify', 'configure verify', 'cluster health'],
  'password, credentials': ['resource secret'],
  'notify, notification, email, mail': ['configure alert'],
};

/** The commands and options for a phrase in lower case. Hyphens count as spaces. */
export function namesFor(phrase: string): string[] {
  const wanted = phrase.replaceAll('-', ' ').trim();
  return Object.entries(EVERYDAY_WORDS).flatMap(([words, names]) => (words.split(', ').includes(wanted) ? names : []));
}
