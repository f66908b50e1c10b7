import { execFileSync } from 'node:child_process';
import t from 'tap';
import { CRM_COMPLETION } from '../../completions/bash.js';
import { pcsCompletion } from '../../completions/pcs.js';
import { shellLine } from '../../tools/setup/remote/runner.js';
import { cibWith, primitive } from '../harness/cib.js';
import { CRM } from '../harness/crm.js';

/** What Tab offers at the end of a line. */
const OFFERS: Readonly<Record<string, string>> = {
  'pcs reso': 'resource',
  'pcs -f cib.xml quorum dev': 'device',
  'pcs resource disable web --wa': '--wait',
  'crm conf': 'configure',
  'crm resource stop w': 'web',
  'crm configure property no-quorum-policy=fr': 'freeze',
};

t.test('crm and pcs are completed by bash', async (t) => {
  const folder = t.testdir({ 'cib.xml': cibWith({ resources: primitive('web') }) });
  const script = `${CRM_COMPLETION}${await pcsCompletion()}
    crm() { ${shellLine(CRM)} "$@"; }
    COMP_LINE=$0 COMP_POINT=\${#0} COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
    "_metronome_$1" "$1" "\${COMP_WORDS[-1]}" "\${COMP_WORDS[-2]}"; echo "\${COMPREPLY[*]}"`;
  const env = { ...process.env, CIB_file: `${folder}/cib.xml` };
  for (const [line, offered] of Object.entries(OFFERS)) {
    const words = line.replace('=', ' = ').split(' ');
    t.equal(
      execFileSync('bash', ['--norc', '-c', script, line, ...words], { env, encoding: 'utf8' }).trim(),
      offered,
      line,
    );
  }
});
