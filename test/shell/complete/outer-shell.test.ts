import { join } from 'node:path';
import t from 'tap';
import { toolOffer } from '../../../completions/candidates.js';
import { crmOffer } from '../../../shell/complete/command-line.js';
import { reply } from '../../../shell/complete/outer-shell.js';
import { SMALL } from '../harness.js';

const HOME = t.testdir({ 'other.xml': SMALL });

for (const [line, word] of [
  [`cibadmin -Q > ${HOME}/ot`, 'other.xml'],
  [`cibadmin -R -p <${HOME}/ot`, 'other.xml'],
  ['crm configure show 2>>~/ot', 'other.xml'],
  ['crm_verify -x $HOME/ot', '$HOME/other.xml'],
  [`CIB_file=${join(HOME, 'other.xml')} crm resource stop v`, 'vip'],
  ['CIB_file=~/other.xml crm_resource -r w', 'web'],
] as const) {
  const [program = ''] = /(?<=^| )(?:crm\w*|cibadmin)/.exec(line) ?? [];
  const offer = program === 'crm' ? crmOffer(line, { HOME }, () => new Date(0)) : toolOffer(program, line, { HOME });
  t.match(reply(await offer, line, 'fish'), `${word}\t`, line);
}
