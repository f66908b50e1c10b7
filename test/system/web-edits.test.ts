/** Edits in a browser that must lose nothing. SCREENSHOTS=DIRECTORY keeps pictures. */
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import t from 'tap';
import { startLab } from '../harness/lab-shell.js';
import { button, CHROMIUM, controlsOf } from '../harness/page.js';

const CONFIGURATION = `primitive power stonith:fence_lab
primitive spare stonith:fence_lab
rsc_template daemon ocf:metronome:Dummy op monitor interval=15s timeout=30s
primitive backup @daemon
primitive queue @daemon
primitive billing @daemon
primitive reports @daemon meta priority=1
primitive site ocf:pacemaker:Dummy params passwd=Hunter22 fake=one op monitor interval=10s timeout=20s
order chain Mandatory: queue billing reports
location reports-home reports 50: node1`;

t.test('edits', { skip: !CHROMIUM && 'chromium is not installed' }, async (t) => {
  const { lab, sh } = await startLab(t, 2);
  const must = async (script: string): Promise<string> => {
    const { status, output } = await sh(script);
    if (status !== 0) throw new Error(`${script}: ${output}`);
    return output;
  };
  const shown = (ids: string) => must(`crm configure show ${ids}`);
  await must(`echo '${CONFIGURATION}' | crm -F configure load update -; crm_resource --wait`);
  const browser = await chromium.launch({ executablePath: CHROMIUM as string, args: ['--no-sandbox'] });
  t.teardown(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  page.setDefaultTimeout(60_000);
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  await page.goto(/http:\S+/.exec((await lab('page')).output)?.[0] ?? '');
  const { dialog, panel, bar, field, press, preview, stage, go, settings } = controlsOf(page);
  const photograph = async (name: string): Promise<void> => {
    const directory = process.env['SCREENSHOTS'];
    if (directory) await page.screenshot({ path: join(directory, `edits-${name}.png`) });
  };
  const enter = async (name: string, value: string): Promise<void> => {
    await field(name).fill(value);
    await field(name).press('Enter');
    await dialog.locator('.command').first().waitFor();
  };
  const monitorOf = async (id: string): Promise<void> => {
    await settings(id);
    await panel.getByRole('region', { name: 'Operations' }).locator('summary').first().click();
  };
  const commit = async (): Promise<void> => {
    await button(bar, 'Review and commit').click();
    await press('Commit');
    await bar.waitFor({ state: 'detached' });
  };
  const text = page.getByRole('textbox', { name: 'Configuration in crm syntax' });
  /** Replaces the first occurrence of each word in an object's text. */
  const edit = async (id: string, words: Readonly<Record<string, string>>): Promise<void> => {
    await go(`#/configuration/${id}`);
    await text.getByText(`primitive ${id}`).waitFor();
    for (const [from, to] of Object.entries(words)) {
      await text.getByText(from, { exact: true }).first().dblclick();
      await page.keyboard.insertText(to);
    }
  };

  for (const [name, id, words, error] of [
    ['a new id with a further edit', 'reports', { reports: 'figures', 1: '2' }, /reports which doesn't exist/],
    ['an id that is in use', 'backup', { backup: 'site' }, /cannot rename backup to site/],
  ] as const)
    await t.test(`the editor marks and refuses ${name}`, async (t) => {
      await edit(id, words);
      await page.getByRole('region', { name: 'Findings' }).getByText(error).first().waitFor();
      await button(page, 'Save to draft').click();
      t.match(await page.getByRole('alert').innerText(), error);
      t.equal(await bar.count(), 0);
      await button(page, 'Revert').click();
    });

  await t.test("a preview that is staged later keeps a colleague's value, and asks about its own", async (t) => {
    await monitorOf('site');
    await enter('timeout', '60s');
    await must('pcs resource update site op monitor interval=12s timeout=90s on-fail=block');
    await button(dialog, 'Add to draft').click();
    await button(dialog, 'Keep mine').waitFor();
    t.match(await dialog.getByRole('listitem').allInnerTexts(), { length: 1, 0: /timeout: was 20s, mine is 60s/ });
    await photograph('conflict');
    await button(dialog, 'Keep mine').click();
    await press('Add to draft');
    await commit();
    t.match(await shown('site'), /(?=.*interval=12s)(?=.*timeout=60s)(?=.*on-fail=block)/s);
  });

  await t.test("a conflict over a template's operation is about one value", async (t) => {
    await monitorOf('backup');
    await enter('timeout', '60s');
    await press('Add to draft');
    await must('pcs resource op add backup monitor interval=15s timeout=90s on-fail=block');
    await bar.getByText(/timeout: was 30s, mine is 60s, theirs is 90s/).waitFor();
    await button(bar, 'Keep mine').click();
    await commit();
    t.match(await shown('backup'), /(?=.*timeout=60s)(?=.*on-fail=block)/s);
  });

  await t.test("a colleague's change of the template's operation conflicts in one value, by its author", async (t) => {
    await must('crm configure rsc_template base ocf:metronome:Dummy op monitor interval=15s timeout=30s');
    await must('crm configure primitive heir @base');
    await monitorOf('heir');
    await enter('timeout', '60s');
    await press('Add to draft');
    await must('crm configure set base.monitor.timeout 90s; crm configure set base.monitor.on-fail block');
    await page.reload();
    await bar.getByText(/timeout: was 30s, mine is 60s, theirs is 90s/).waitFor();
    t.match(await bar.innerText(), 'set base.monitor.timeout 90s');
    await photograph('inherited');
    await button(bar, 'Keep mine').click();
    await commit();
    t.match(await shown('heir'), /(?=.*timeout=60s)(?=.*on-fail=block)/s);
  });

  await t.test('a typed value outlasts a second monitor, and History omits one that was given up', async (t) => {
    await monitorOf('heir');
    await field('timeout').fill('70s ');
    await field('on-fail').fill('restart');
    await must(
      'pcs resource op add heir monitor interval=99s --force; crm configure set heir.monitor.15s.on-fail stop',
    );
    await panel.locator('summary:visible', { hasText: 'on-fail=stop' }).waitFor();
    await field('timeout').press('Enter');
    await button(dialog, "Take the cluster's").click();
    await press('Apply');
    await go('#/history');
    t.equal(await page.locator('.history > li code').first().innerText(), 'crm configure set heir.monitor.timeout 70s');
  });

  await t.test('a form names the values under a rule, and a carriage return does not block the editor', async (t) => {
    await must('crm configure primitive dos ocf:metronome:Dummy meta rule date gt 2020-01-01 priority=3');
    await must(`crm_resource -r dos -p fake -v "$(printf 'value\\r')" --force`);
    await settings('dos');
    await panel.getByText('Set by a rule: priority').scrollIntoViewIfNeeded();
    await photograph('rule');
    await edit('dos', { 3: '4' });
    await photograph('return');
    await button(page, 'Save and review').click();
    await press('Commit');
    t.match(await shown('dos'), 'priority=4');
    t.match(await must('cibadmin -Q -o resources'), /value&#(13|x0?D);/i);
  });

  await t.test('a cleanup names the failures that it clears', async (t) => {
    await must('crm_resource --wait; crm_resource --fail -r queue -N "$(crm_resource -W -Q -r queue)"');
    await page.getByRole('link', { name: 'Status' }).first().click();
    await must(`timeout 60 sh -c 'until crm_mon -1 | grep -q Failed; do sleep 0.1; done'; crm_resource --wait`);
    await preview('resource cleanup queue');
    t.match(await dialog.getByRole('region', { name: 'Failures to clear' }).innerText(), /of queue on node\d/);
    await photograph('cleanup');
    await press('Apply');
  });

  await t.test('a password field is empty, and a form keeps its input', async (t) => {
    await settings('site');
    t.equal(await field('passwd').inputValue(), '');
    await field('fake').fill('two');
    const reloaded = page.waitForResponse(
      async (reply) => /configured/.test(reply.url()) && /op_sleep/.test(await reply.text()),
    );
    await must('crm resource param site set op_sleep 0');
    await reloaded;
    await photograph('form');
    await field('fake').press('Enter');
    await press('Apply');
    t.match(await must('cibadmin -Q -o resources'), /"Hunter22".*"two".*"op_sleep"/s);
    await field('op_sleep').waitFor();
    await field('passwd').click();
    for (const key of ['End', 'Backspace', '7', 'Enter']) await page.keyboard.press(key);
    await press('Apply');
    t.equal((await must('crm_resource -r site -g passwd')).trim(), '7');
    await panel.getByLabel('Remove passwd').check();
    await field('fake').press('Enter');
    await press('Apply');
    t.notMatch(await shown('site'), 'passwd');
  });

  await t.test('a secret has no field, and names the command that changes it', async (t) => {
    await must('crm --force resource secret site set passwd Hunter23');
    await settings('site');
    await panel.getByText('crm resource secret site set passwd').waitFor();
    t.equal(await field('passwd').count(), 0);
  });

  await t.test('a value of the wrong type is an error', async () => {
    await settings('queue');
    await panel.getByText('More parameters').click();
    await enter('delay', 'abc');
    await dialog.getByText('parameter delay must be an integer').waitFor();
    await dialog.getByLabel('Apply despite the errors').waitFor();
    await press('Cancel');
    await button(panel, 'Revert').click();
  });

  await t.test('Drop takes back one change, with its side effects', async (t) => {
    await go('#/settings');
    await page.getByText('Edit cluster properties').click();
    await page.getByText('More settings').click();
    for (const [name, value] of Object.entries({ 'batch-limit': '5', 'migration-limit': '6', 'load-threshold': '70%' }))
      await page.locator(`input[name="parameter.${name}"]`).fill(value);
    await button(page, 'Preview changes').click();
    await press('Add to draft');
    await stage('resource delete reports');
    await stage('resource meta queue priority=3');
    t.equal(await page.getByLabel(/^pcs command/).inputValue(), '', 'the staged command has left its field');
    await button(bar, 'Changes (5)').click();
    t.notMatch(await bar.innerText(), '_rsc_set_');
    await photograph('steps');
    for (const change of ['migration-limit', 'primitive reports']) {
      const item = bar.getByRole('listitem').filter({ hasText: new RegExp(`[+-] ${change}`) });
      await button(item, /^Drop/).click();
      await item.waitFor({ state: 'detached' });
    }
    await commit();
    const configuration = await shown('');
    for (const kept of ['batch-limit=5', 'load-threshold=70%', 'priority=3', 'queue billing reports', 'reports-home'])
      t.match(configuration.replaceAll('"', ''), kept);
    t.notMatch(configuration, 'migration-limit');
  });

  await t.test('a second level with the same number is refused, and Delete takes one', async (t) => {
    await go('#/fencing');
    const form = page.getByRole('form', { name: 'New fencing level' });
    await form.getByLabel('Node').selectOption('node1');
    await form.getByLabel('Level').selectOption('2');
    await form.getByLabel('power').check();
    await button(form, 'Add level').click();
    t.match(await dialog.locator('.diff').innerText(), 'node1: power (level 2)');
    await press('Add to draft');
    await page.getByRole('region', { name: 'Levels' }).locator('.staged-create').waitFor();
    await form.getByLabel('power').uncheck();
    await form.getByLabel('spare').check();
    await button(form, 'Add level').click();
    await dialog.getByText('Level 2 of node1 already exists').waitFor();
    await press('Close');
    await commit();
    await must('pcs stonith level add 2 node1 spare');
    await button(page.getByRole('listitem').filter({ hasText: /level 2\s+spare/ }), /^Delete/).click();
    await press('Apply');
    t.same((await must('cibadmin -Q -o fencing-topology')).match(/devices="\w+"/g), ['devices="power"']);
  });

  await t.test('a running commit cannot be discarded, and History has it once, with its comment', async (t) => {
    await must('crm resource param billing set delay 5; crm_resource --wait');
    await edit('billing', { billing: 'invoices' });
    await button(page, 'Save and review').click();
    await dialog.getByLabel('Comment').fill('a better name');
    await button(dialog, 'Commit').click();
    await button(dialog, 'Close').click();
    await bar.getByText('Committing the draft').waitFor();
    await photograph('committing');
    t.ok(await button(bar, 'Discard').isDisabled());
    await bar.waitFor({ state: 'detached' });
    await go('#/history');
    const [last, earlier] = [0, 1].map((at) => page.locator('.history > li').nth(at));
    t.match(await last?.innerText(), /a better name.*renamed from billing/s);
    t.notMatch(await last?.innerText(), /STOPPED/);
    t.match(await earlier?.innerText(), /delay=5/);
    await must('crm resource param invoices set delay 0');
    await button(page.locator('.history > li', { hasText: 'set delay 5' }), 'Undo').click();
    t.match(await dialog.locator('.critical').innerText(), /^Cannot undo .*delay .*set delay 0/s);
    await press('Close');
  });

  await t.test('after a lost reply, the page finds out that the change was made', async (t) => {
    await page.route(/\/page\/(apply|text_save)/, async (route) => {
      await route.fetch();
      await route.abort();
    });
    await edit('queue', { 3: '4' });
    await button(page, 'Save and review').click();
    await press('Commit');
    t.match(await shown('queue'), 'priority=4');
    t.equal(await page.getByText('Failed to fetch').count(), 0);
  });

  t.same(errors, []);
});
