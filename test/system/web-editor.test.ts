/** The Configuration view in a browser. SCREENSHOTS=DIRECTORY keeps pictures of it. */
import { join } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import t from 'tap';
import { CHECKOUT } from '../harness/examples.js';
import { startLab } from '../harness/lab-shell.js';
import { CHROMIUM } from '../harness/page.js';

const TIMEOUT_MS = 60_000;
const MARKUP = '<img src=x onerror=alert(1)>';

async function photograph(page: Page, name: string): Promise<void> {
  const directory = process.env['SCREENSHOTS'];
  if (directory) await page.screenshot({ path: join(directory, `${name}.png`) });
}

function editorOn(page: Page) {
  const content = page.getByRole('textbox', { name: 'Configuration in crm syntax' });
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  return {
    content,
    press,
    async open(id: string, shown: string) {
      await page.evaluate(`location.hash = '#/configuration/${id}'`);
      await page.getByRole('heading', { name: `/ ${id}` }).waitFor();
      await content.getByText(shown).first().waitFor();
    },
    async append(text: string) {
      await content.press('Control+End');
      await page.keyboard.type(text);
    },
    async overwrite(word: string, text: string) {
      await content.getByText(word, { exact: true }).dblclick();
      await page.keyboard.insertText(text);
    },
    async commit() {
      await page
        .getByRole('dialog')
        .getByRole('button', { name: /^(Commit|Apply)/ })
        .click();
      await page.getByRole('region', { name: 'Draft' }).waitFor({ state: 'hidden' });
    },
  };
}

t.test('the editor', { skip: !CHROMIUM && 'chromium is not installed' }, async (t) => {
  const { lab, sh } = await startLab(t, 3, { EXAMPLE: join(CHECKOUT, 'examples', 'company.crm'), MARKUP });
  const crm = async (line: string): Promise<string> => (await sh(`crm -F configure ${line}`)).output;
  await crm('load update $EXAMPLE');
  await crm('primitive app ocf:metronome:Dummy description="$MARKUP" params password=hunter2 fake=one');
  const browser = await chromium.launch({ executablePath: CHROMIUM as string, args: ['--no-sandbox'] });
  t.teardown(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  page.setDefaultTimeout(TIMEOUT_MS);
  const errors: string[] = [];
  const scripts: string[] = [];
  const answers: Promise<string>[] = [];
  page.on('console', (message) => errors.push(message.text()));
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('request', (request) => request.resourceType() === 'script' && scripts.push(request.url()));
  page.on('response', (response) => /\/text/.test(response.url()) && answers.push(response.text().catch(() => '')));
  await page.goto(/http:\S+/.exec((await lab('page')).output)?.[0] ?? '');
  const { content, press, open, append, overwrite, commit } = editorOn(page);
  const findings = page.getByRole('region', { name: 'Findings' });

  await t.test('it is loaded only for its view', async (t) => {
    await page.getByText('pg-clone').first().waitFor();
    t.equal(scripts.length, 1);
    await page.getByRole('link', { name: 'Configuration' }).click();
    await content.locator('.crm-keyword').first().waitFor();
    t.equal(scripts.length, 2);
    await photograph(page, 'editor-whole');
  });

  await t.test('a finding marks its word, and Tab completes', async (t) => {
    await open('shop', 'shop-ip');
    await append('location shop-home shpo 50: node2\n');
    await findings.getByText(/did you mean shop/).waitFor();
    t.equal(await content.locator('.cm-lintRange-error').innerText(), 'shpo');
    await append('colocation shop-apart -100: shop re');
    await page.getByRole('option', { name: 'reports' }).waitFor();
    await photograph(page, 'editor');
    // A new check closes the tooltips.
    const checked = page.waitForResponse(
      (response) => response.url().endsWith('text_check') && /shop reports/.test(response.request().postData() ?? ''),
    );
    await page.keyboard.press('Tab');
    await checked;
    await press('Save to draft');
    await page
      .getByRole('alert')
      .getByText(/Line \d+: .*shpo/)
      .waitFor();
    await content.locator('.cm-lintRange-error').hover();
    await page.getByText('Change to shop').click();
    await page.getByRole('link', { name: 'Fencing' }).click();
    await open('shop', 'shop-apart');
    await press('Save and review');
    await commit();
    t.match(await crm('show shop-apart'), 'colocation shop-apart -100: shop reports');
    t.match(await crm('show shop-home'), 'location shop-home shop 50: node2');
  });

  await t.test("a mask keeps its password, and a colleague's change is merged", async (t) => {
    await open('app', '******');
    t.match(await content.innerText(), MARKUP);
    await overwrite('one', 'two');
    await crm('set app.params.fake three');
    await crm('set app.meta.priority 5');
    await press('Save and review');
    await page.getByRole('alert').getByText(/three/).waitFor();
    await page.emulateMedia({ colorScheme: 'dark' });
    await photograph(page, 'editor-conflict');
    await press('Keep mine');
    await commit();
    t.match((await sh('cibadmin --query')).output, /"hunter2".*"fake" value="two".*"priority" value="5"/s);
    t.notMatch((await Promise.all(answers)).join(), 'hunter2');
  });

  await t.test('the view follows a rename', async (t) => {
    await open('reports', 'reports');
    await content.getByText('reports', { exact: true }).first().dblclick();
    await page.keyboard.insertText('figures');
    await press('Save and review');
    await commit();
    await page.getByRole('heading', { name: '/ figures' }).waitFor();
    t.match(await crm('show shop-apart'), 'shop figures');
    await open('app', 'two');
  });

  await t.test("a save's remarks stay when its object is gone", async (t) => {
    await crm('primitive spare ocf:metronome:Dummy');
    await open('spare', 'spare');
    await content.press('Control+a');
    await content.press('Backspace');
    await page.keyboard.insertText('location figures-home figures 5: node1\n# why');
    await press('Save to draft');
    await page.getByRole('heading', { name: 'Configuration', exact: true }).waitFor();
    const remark = page.getByRole('status').filter({ hasText: 'the comment at the end' });
    t.equal(await remark.count(), 1);
    await press('Discard');
    await press('Discard all its changes');
    await open('app', 'two');
    t.equal(await remark.count(), 0, 'another text does not show them');
  });

  await t.test('a link in Settings leads to its statements, and the editor has the focus', async (t) => {
    await crm('role viewer read cib');
    for (const [name, line] of [
      ['Resource defaults', /^rsc_defaults/],
      ['Access control', /^role viewer/],
    ] as const) {
      await page.getByRole('link', { name: 'Settings' }).click();
      await page.getByRole('region', { name }).getByRole('link', { name: 'Edit as text' }).click();
      t.match(await content.locator('.cm-activeLine').innerText(), line);
    }
    await open('app', 'two');
    await page.keyboard.press('Control+f');
    t.equal(await page.locator('.cm-search').count(), 1);
  });

  await t.test('a resource is created from a template, and Health says that it ignores the draft', async (t) => {
    await crm('rsc_template worker ocf:metronome:Dummy');
    await page.evaluate(`location.hash = '#/new'`);
    await page.locator('#agents option[value="@worker"]').waitFor({ state: 'attached' });
    await page.getByRole('combobox', { name: 'Agent' }).fill('@worker');
    await page.getByLabel('Name', { exact: true }).fill('job');
    await press('Continue in the editor');
    await content.getByText('primitive job @worker').waitFor();
    await page.keyboard.type('meta priority=5');
    await press('Save to draft');
    await page.getByRole('region', { name: 'Draft' }).waitFor();
    await page.getByRole('link', { name: 'Health' }).click();
    await page.getByText('crm -c web-ui audit').waitFor();
    t.match((await sh('crm -c web-ui audit')).output, /node1/);
    await press('Review and commit');
    await commit();
    t.equal(await page.getByText('crm -c web-ui audit').count(), 0);
    t.match(await crm('show job'), /primitive job @worker.*priority=5/s);
  });

  await t.test('a new fence device leads to Fencing', async () => {
    await page.evaluate(`location.hash = '#/new/fence-device'`);
    await page.getByRole('combobox', { name: 'Agent' }).fill('fence_lab');
    await page.getByLabel('Name', { exact: true }).fill('spare-power');
    await press('Preview changes');
    await press('Apply');
    await page.getByRole('region', { name: 'Devices' }).getByText('spare-power').waitFor();
  });

  await t.test('a text without edits follows the cluster, and fits a phone', async (t) => {
    await open('app', 'two');
    await crm('set app.params.fake four');
    await content.getByText('four').waitFor();
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByText('Edits go to the draft first').waitFor({ state: 'hidden' });
    await photograph(page, 'editor-phone');
    const { x = 0, width = 0 } = (await content.boundingBox()) ?? {};
    t.ok(width > 0 && x + width <= 390);
  });

  t.same(errors, [], 'the browser reports no error, as for its security policy');
});
