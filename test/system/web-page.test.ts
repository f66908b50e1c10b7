/** The web UI in a browser, on a lab of real processes. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, chromium, type Locator, type Page } from 'playwright-core';
import t from 'tap';
import { runBuiltCrm } from '../harness/crm.js';

const CHROMIUM = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find(existsSync);
const WAIT_TIMEOUT_MS = 60_000;
const directory = mkdtempSync(join(tmpdir(), 'metronome-page-'));

async function lab(...words: readonly string[]): Promise<string> {
  const { stdout, stderr } = await runBuiltCrm({ METRONOME_LAB: directory }, ['lab', ...words]);
  return stdout + stderr;
}

const pcs = (line: string): Promise<string> => lab('sh', 'node1', 'pcs', ...line.split(' '));
const link = async (): Promise<string> => /http:\S+/.exec(await lab('page'))?.[0] ?? '';

t.test('the page of a cluster', { skip: !CHROMIUM && 'chromium is not installed' }, async (t) => {
  let browser: Browser | undefined;
  t.teardown(async () => {
    await browser?.close();
    await lab('down');
    rmSync(directory, { recursive: true, force: true });
  });
  await lab('up', '2');
  await pcs('property set stonith-enabled=false');
  browser = await chromium.launch({ executablePath: CHROMIUM as string, args: ['--no-sandbox'] });
  const page = await browser.newPage();
  page.setDefaultTimeout(WAIT_TIMEOUT_MS);
  const messages: string[] = [];
  page.on('console', (message) => messages.push(message.text()));
  page.on('pageerror', (error) => messages.push(String(error)));
  const hosts = new Set<string>();
  page.on('request', (request) => hosts.add(new URL(request.url()).host));
  const first = await link();
  await page.goto(first);

  await t.test('a resource is created after a preview', async (t) => {
    await page.getByRole('link', { name: 'New resource' }).click();
    await page.getByLabel('Agent', { exact: true }).fill('ocf:metronome:Dummy');
    await page.getByLabel('Name', { exact: true }).fill('website');
    await page.getByRole('button', { name: 'Preview changes' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('Start website').waitFor();
    t.match(await dialog.innerText(), 'pcs resource create website ocf:metronome:Dummy');
    t.notMatch(await pcs('resource config'), 'website', 'nothing was changed yet');
    await dialog.getByRole('button', { name: 'Apply' }).click();
    await placeOf(page, 'website').waitFor();
    t.match(await pcs('resource config'), 'Resource: website');
    await page.getByText(/Change \S+ went as planned/).waitFor();
  });

  await t.test("a change that fails has a verdict with the agent's words, and can be undone", async (t) => {
    const apply = () => page.getByRole('dialog').getByRole('button', { name: 'Apply' }).click();
    await page.keyboard.press(':');
    await page.keyboard.type('resource create broken ocf:metronome:Dummy state=/missing/state\n');
    await apply();
    const notice = page.getByRole('alert').filter({ hasText: 'but failed' });
    t.match(await notice.innerText(), /start of broken on .*\| .*\/missing/s);
    await notice.getByRole('button', { name: 'Undo' }).click();
    await apply();
    await page.getByText(/went as planned/).waitFor();
  });

  await t.test('the health view shows findings and their fixes', async (t) => {
    await page.getByRole('link', { name: 'Health' }).click();
    t.match(await page.getByRole('region', { name: 'Errors' }).innerText(), /fencing-disabled.*stonith-enabled=true/s);
    await page.getByRole('button', { name: 'Run full check' }).click();
    await page.getByText('node2: pacemaker is active').waitFor();
    await page.getByRole('link', { name: 'Status' }).click();
  });

  await t.test(
    'the parameter form keeps its input through Escape, other tabs and other changes, and sends only edited fields',
    async (t) => {
      const parameters = [{ name: 'a' }, { name: 'lines' }, { name: 'inherited', required: true }];
      const agent = { name: 'x:y', parameters: parameters.map((each) => ({ short: '', values: [], ...each })) };
      await page.route(/page\/agent\?/, (route) => route.fulfill({ json: agent }));
      const { version } = await page.evaluate<{ version: string }>(
        `fetch('/page/properties').then((reply) => reply.json())`,
      );
      const json = { version, agent: 'x:y', parameters: { a: '1', lines: 'x\ny' }, meta: {} };
      await page.route(/page\/configured/, (route) => route.fulfill({ json }));
      await page.getByRole('link', { name: 'website', exact: true }).click();
      await page.getByRole('tab', { name: 'Settings' }).click();
      const field = page.getByLabel('a', { exact: true });
      await field.fill('2');
      await field.press('Escape');
      await page.getByRole('tab', { name: 'Settings' }).press('ArrowLeft');
      await field.waitFor({ state: 'hidden' });
      await page.getByRole('tab', { name: 'Overview' }).press('ArrowRight');
      await Promise.all([page.waitForResponse(/page\/configured/), pcs('property set batch-limit=7')]);
      t.equal(await field.inputValue(), '2');
      await field.press('Enter');
      t.equal(await page.locator('dialog .command').innerText(), 'crm configure set website.params.a 2');
      await page.getByRole('dialog').getByRole('button').first().click();
      await page.unrouteAll();
      await page.getByRole('link', { name: 'Status' }).click();
    },
  );

  await t.test('operations, meta attributes and cluster properties are edited', async (t) => {
    const enter = async (field: Locator, value: string) => {
      await field.fill(value);
      await field.press('Enter');
      await page.getByRole('dialog').getByRole('button', { name: 'Apply' }).click();
      await page.getByText(/went as planned/).waitFor();
    };
    await pcs('resource create queue ocf:metronome:Dummy');
    await pcs('resource op add queue monitor interval=77s on-fail=block --force');
    await page.getByRole('link', { name: 'queue', exact: true }).click();
    const operation = page.getByRole('region', { name: 'Operations' }).locator('> details', { hasText: '77s' });
    await operation.locator('> summary').click();
    await enter(operation.getByLabel('timeout'), '45s');
    await page.getByRole('tab', { name: 'Settings' }).click();
    const meta = page.getByRole('region', { name: 'Meta attributes of queue' });
    await meta.getByText('More settings').click();
    await enter(meta.getByLabel(/^priority/), '5');
    t.match(await pcs('resource config queue'), /priority=5.*interval=10s.*interval=77s.*timeout=45s.*on-fail=block/s);
    await page.getByRole('link', { name: 'Settings' }).click();
    await page.getByText('Edit cluster properties').click();
    await enter(page.getByLabel(/^batch-limit/), '9');
    t.match(await pcs('property config'), 'batch-limit=9');
    await pcs('resource delete queue');
    await page.getByRole('link', { name: 'Status' }).click();
  });

  await t.test('a failover is shown live', async (t) => {
    const place = placeOf(page, 'website');
    const node = (await place.getAttribute('data-node')) ?? '';
    await page.evaluate(() => Object.assign(globalThis, { isSamePage: true }));
    await lab('kill', node);
    await page.locator(`tr:has-text("website") .started:not([data-node="${node}"])`).waitFor();
    await page.getByRole('heading', { name: `${node} is offline; all services are running` }).waitFor();
    t.ok(await page.evaluate(() => 'isSamePage' in globalThis), 'without a reload');
  });

  await t.test('a change is undone', async (t) => {
    await page.getByRole('link', { name: 'History' }).click();
    const change = page.getByRole('listitem').filter({ hasText: 'pcs resource create website' });
    t.match(await change.innerText(), /· created primitive website\n.*\+ primitive website /s);
    await change.getByRole('button', { name: 'Undo' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('Stop website').waitFor();
    await dialog.getByRole('button', { name: 'Apply' }).click();
    await page.getByRole('link', { name: 'Status' }).click();
    await placeOf(page, 'website').waitFor({ state: 'detached' });
  });

  await t.test('logging in again needs a new link', async (t) => {
    t.same(messages, [], 'no messages in the console');
    t.same([...hosts], [new URL(first).host], 'no request to another host');
    await page.getByRole('button', { name: /^Account of/ }).click();
    await page.getByRole('menuitem', { name: 'Log out' }).click();
    await page.getByLabel('Password').waitFor();
    await page.goto(first);
    await page.reload();
    await page.getByLabel('Password').waitFor();
    await page.goto(await link());
    await page.getByRole('button', { name: /^Account of/ }).waitFor();
  });

  await t.test('another cluster may have the same node names, and its failure does not end the session', async (t) => {
    const json = await (await page.request.get(new URL('/page/state', first).href)).json();
    json.view.summary[0].name = 'staging';
    await page.route(/page\/hosts/, (route) => route.fulfill({ json: ['other'] }));
    await page.route(/via\/other\/page\/state/, (route) => route.fulfill({ json }));
    await page.getByRole('link', { name: 'Clusters' }).click();
    await page.getByRole('button', { name: 'staging' }).click();
    t.match(await page.getByRole('alert').innerText(), /No response from the server/);
    await page.waitForRequest(/via\/other\/page\/events/);
  });
});

/** The nodes on which the page shows a resource as running. */
const placeOf = (page: Page, resource: string) => page.locator(`tr:has(.name:text-is("${resource}")) .place`);
