import t from 'tap';
import { DEFAULT_RULES, reportMask } from '../../../../lib/history/report/mask.js';

const maskOf = (value: string) =>
  reportMask(DEFAULT_RULES, [`<nvpair id="a-password" name="password" value="${value}"/>`], {});

t.test('a secret is masked after its name in any XML', async (t) => {
  for (const line of [
    `cibadmin -M -X '<nvpair id="a-password" value="hunter"/>'`,
    '<attributes password="hunter"/>',
    '<failure exitreason="password hunter is wrong"/>',
    'new password: <change-attr name="value" value="hunter"/>',
  ])
    t.equal(maskOf('hunter').hide(line), line.replace('hunter', '******'));
});

t.test('a secret is masked as crm syntax quotes it', async (t) => {
  t.equal(maskOf('a&quot;b\\c').hide('params password="a\\"b\\c"'), 'params password="******"');
});

t.test("an agent's line in a log is masked, also with a value of cibsecret, but an id is not", async (t) => {
  const env = { PCMK_secrets_dir: t.testdir({ 'pg-main': { key: 'Kept-out1' } }) };
  const pairs = { passwd: 'MadeUp1', password: 'pg-main', key: 'lrm://' };
  const set = Object.entries(pairs).map(([name, value]) => `<nvpair name="${name}" value="${value}"/>`);
  const { hide } = reportMask([], [`<primitive id="pg-main"><set>${set.join('')}</set></primitive>`], env);
  t.equal(hide('pg-main_start_0: MadeUp1 and Kept-out1 fail'), 'pg-main_start_0: ****** and ****** fail');
  t.equal(hide('pg-main: wrong password pg-main'), 'pg-main: wrong password ******');
});
