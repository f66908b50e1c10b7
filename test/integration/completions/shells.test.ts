import { execFileSync, spawnSync } from 'node:child_process';
import t from 'tap';
import { CRM_COMPLETION } from '../../../completions/bash.js';
import { CRM_FISH_COMPLETION } from '../../../completions/fish.js';
import { pcsCompletion, pcsFishCompletion, pcsZshCompletion } from '../../../completions/pcs.js';
import { CRM_ZSH_COMPLETION } from '../../../completions/zsh.js';
import { shellLine } from '../../../lib/os/processes/shell-line.js';
import { cibWith, primitive } from '../../harness/cib.js';
import { CRM } from '../../harness/crm.js';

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

/** Scripts that print the candidates for the line in $LINE. */
const SCRIPTS = {
  fish: `${CRM_FISH_COMPLETION}${await pcsFishCompletion()}
    function crm; ${shellLine(CRM)} $argv; end
    function pcs; end
    complete -C "$LINE"`,
  // The completion builtins of zsh work only in its line editor, so these stand in for them.
  zsh: `_crm() {\n${CRM_ZSH_COMPLETION}}\n_pcs() {\n${await pcsZshCompletion()}}
    crm() { ${shellLine(CRM)} "$@"; }
    compset() { :; }
    compadd() { shift $argv[(i)--]; print -rl -- \${(M)@:#$PREFIX*}; }
    words=($=LINE); CURRENT=$#words; PREFIX=$words[-1]
    _$words[1]`,
};

for (const [shell, script] of Object.entries(SCRIPTS)) {
  const skip = spawnSync(shell, ['--version']).status !== 0 && `needs ${shell}`;
  t.test(`crm and pcs are completed by ${shell}`, { skip }, async (t) => {
    const directory = t.testdir({ 'cib.xml': cibWith({ resources: primitive('web') }), script });
    for (const [line, offered] of Object.entries(OFFERS)) {
      const env = { ...process.env, HOME: directory, CIB_file: `${directory}/cib.xml`, LINE: line };
      const output = execFileSync(shell, [`${directory}/script`], { env, encoding: 'utf8' });
      // Unlike bash, these shells do not split a word at =.
      t.equal(output.trim(), `${/\S*=/.exec(line)?.[0] ?? ''}${offered}`, line);
    }
  });
}
