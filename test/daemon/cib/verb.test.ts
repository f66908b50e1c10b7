import t from 'tap';
import { verbOf } from '../../../lib/store/entry.js';

t.test('a log names the subcommand of a change, and no argument that may be a secret', async (t) => {
  for (const [line, verb] of [
    ['crm node standby node3', 'crm node standby'],
    ['crm -w node standby node3', 'crm node standby'],
    ['crm -Fw --no resource param db set password secret', 'crm resource param'],
    ['crm -o json --display=plain -c trial cib commit', 'crm cib commit'],
    ["crm -o 'core.editor=ed secret' configure edit", 'crm'],
    ['crm --follow --soak 1min --if-plan=12ab configure primitive shop', 'crm configure primitive'],
    ['crm -f secret', 'crm'],
    ['pcs --force resource disable web', 'pcs resource disable'],
    ['pcs -p secret host auth', 'pcs'],
    ['crm_attribute -n password -v secret', 'crm_attribute'],
  ] as const)
    t.equal(verbOf(line), verb, line);
});
