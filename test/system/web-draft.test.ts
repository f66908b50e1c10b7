/** Drafts, forms and rights in the browser. SCREENSHOTS=DIRECTORY keeps pictures. */
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import t from 'tap';
import { requestListener } from '../../daemon/pcsd/server.js';
import { openLive } from '../../lib/clients/cib/live.js';
import { connectFencer } from '../../lib/clients/fencer/live.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { siteOf } from '../../web/site.js';
import { startLab } from '../harness/lab-shell.js';
import { button, CHROMIUM, controlsOf } from '../harness/page.js';
import { FakeHost } from '../harness/pcsd-host.js';

const DESKTOP = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 844 };
const MARKUP = '<img src=x onerror=alert(1)>';
/** pcsd lets this user only read. */
const READER = 'rita';

const CONFIGURATION = `primitive power stonith:fence_lab params pcmk_host_map="node1:node1;node2:node2"
primitive site ocf:pacemaker:Dummy params colour=red passwd=Hunter22 op monitor interval=30s meta target-role=Started
primitive mail ocf:pacemaker:Dummy meta priority=1
primitive vault ocf:pacemaker:Dummy params fake=Hidden1
role operator read xpath:/cib write meta:site write meta:mail deny ref:vault
role viewer read xpath:/cib
role admin write xpath:/cib
acl_target ann operator
acl_target vic viewer
acl_target adam admin
acl_target ${READER} admin`;

async function keepPictures(page: Page, name: string): Promise<void> {
  const directory = process.env['SCREENSHOTS'];
  if (!directory) return;
  for (const [look, size, colorScheme] of [
    ['phone', PHONE, 'light'],
    ['dark', DESKTOP, 'dark'],
    ['light', DESKTOP, 'light'],
  ] as const) {
    await page.setViewportSize(size);
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: join(directory, `draft-${name}-${look}.png`), animations: 'disabled' });
  }
}

/** Serves the page for any user, whose name is the login key. */
function serverForUsers() {
  const site = siteOf({
    access: {
      cib: (as, command = 'web page') => openLive({ ...process.env, CIB_user: as }, 'pcsd', { command }),
      fencer: () => connectFencer(process.env, 'pcsd'),
    },
    clock: { ...systemClock, after: (delay, callback) => clearTimeout.bind(null, setTimeout(callback, delay).unref()) },
    assets: new Map(readdirSync('dist/page').map((name) => [name, readFileSync(join('dist/page', name), 'utf8')])),
    secure: false,
    identify: async ({ key }) => ({ kind: 'accepted', user: { name: String(key), groups: [] } }),
    refresh: (user) => user,
    actsAs: ({ name }) => name,
    may: ({ name }, level) => name !== READER || level === 'read',
    start: async () => ({ status: 1, output: '' }),
  });
  return createServer(requestListener(new FakeHost(), async () => ({ kind: 'refused' }), site));
}

t.test('drafts and rights', { skip: !CHROMIUM && 'chromium is not installed' }, async (t) => {
  const { sh } = await startLab(t, 2);
  const must = async (script: string): Promise<string> => {
    const { status, output } = await sh(script);
    if (status !== 0) throw new Error(`${script}: ${output}`);
    return output;
  };
  await must(`echo '${CONFIGURATION}' | crm -F configure load update -; crm_resource --wait`);
  const variables = (await must('env -0')).split('\0').filter(Boolean);
  const kept = { SCREENSHOTS: process.env['SCREENSHOTS'] };
  const browser = await chromium.launch({ executablePath: CHROMIUM as string, args: ['--no-sandbox'] });
  t.teardown(() => browser.close());
  const env = Object.fromEntries(variables.map((each) => each.split(/=(.*)/s)));
  t.intercept(process, 'env', { value: { ...env, ...(kept.SCREENSHOTS && kept) } });
  const server = serverForUsers();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => server.close().closeAllConnections());
  const errors: string[] = [];
  async function logIn(user: string) {
    const page = await browser.newPage({ viewport: DESKTOP });
    page.setDefaultTimeout(60_000);
    page.on('pageerror', (error) => errors.push(String(error)));
    page.on('dialog', (alert) => errors.push(`script ran: ${alert.message()}`));
    const rights = page.waitForResponse(/\/page\/rights/);
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/#key=${user}`);
    await (await rights).finished();
    return controlsOf(page);
  }
  const { page, dialog, panel, bar, row, field, press, preview, stage, go, open, settings } = await logIn('hacluster');

  await t.test('forms show every parameter, and hide passwords', async (t) => {
    await settings('power');
    t.equal(await field('pcmk_host_map').inputValue(), 'node1:node1;node2:node2');
    await settings('site');
    t.equal(await field('colour').inputValue(), 'red');
    t.equal(await field('passwd').getAttribute('type'), 'password');
    await field('colour').fill('blue');
    await field('passwd').fill('Hunter33');
    await keepPictures(page, 'form');
    await field('passwd').press('Enter');
    await dialog.getByText(/\+.*colour=blue/).waitFor();
    t.notMatch(await dialog.innerText(), /Hunter/);
    await press('Cancel');
    await go('#/new');
    await panel.getByLabel('Agent').fill('FENCE_LAB');
    await field('pcmk_host_map').fill('node1:1');
    await panel.getByLabel('Name', { exact: true }).fill('pdu');
    await keepPictures(page, 'new');
    await field('pcmk_host_map').press('Enter');
    await dialog.getByText('pcs stonith create pdu fence_lab pcmk_host_map=node1:1').waitFor();
    await press('Cancel');
  });

  await t.test('a deprecated name that is set stands in for its successor', async (t) => {
    const parameters = [{ name: 'shade', aliases: ['colour'], required: true, short: '', values: [] }];
    await page.route(/\/page\/agent\?/, (route) => route.fulfill({ json: { parameters } }));
    await settings('site');
    await panel.getByText('deprecated name of shade').waitFor();
    t.equal(await panel.locator('input[name="parameter.shade"]').count(), 0);
    await page.unrouteAll();
  });

  await t.test('edits of one operation build on each other', async (t) => {
    await settings('site');
    const operations = panel.getByRole('region', { name: 'Operations' });
    await operations.locator('summary').first().click();
    for (const [name, value] of Object.entries({ timeout: '90s', interval: '45s' })) {
      await field(name).fill(value);
      await field(name).press('Enter');
      await press('Add to draft');
      await operations.locator('summary', { hasText: `${name}=${value}` }).waitFor();
    }
    t.match(
      await must('crm -c web-ui-hacluster configure show site'),
      /timeout=90s.*interval=45s|interval=45s.*timeout=90s/,
    );
  });

  await t.test('the table and the panels show the draft, and the real states', async (t) => {
    await open('site');
    await button(panel, 'Stop').click();
    await press('Add to draft');
    await button(panel, 'Start').waitFor();
    await stage(`resource create wiki ocf:pacemaker:Dummy 'fake=${MARKUP}'`);
    await preview('resource delete mail');
    await keepPictures(page, 'preview');
    await press('Add to draft');
    t.match(await row('site').innerText(), /edited.*running/s);
    t.match(await row('mail').innerText(), /deleted.*running/s);
    t.match(await row('wiki').innerText(), /new.*stopped/s);
    await open('wiki');
    await button(bar, /^Changes/).click();
    await keepPictures(page, 'list');
    await settings('wiki');
    t.equal(await field('fake').inputValue(), MARKUP);
    await button(bar, 'Drop the change of mail').click();
    await row('mail').locator('.staged').waitFor({ state: 'detached' });
    await stage('node standby node2');
    await stage('property set batch-limit=5');
    for (const id of ['node2', 'cib-bootstrap-options']) {
      await button(bar, `Drop the change of ${id}`).click();
      await button(bar, `Drop the change of ${id}`).waitFor({ state: 'detached' });
    }
    await go('#/cluster');
  });

  await t.test('conflicts are resolved on the page', async (t) => {
    await stage('resource meta mail priority=2');
    await stage('resource meta vault priority=2');
    await must('crm resource meta mail set priority 3; crm resource meta vault set priority 3');
    const conflicts = bar.getByRole('list', { name: 'Conflicts' }).getByRole('listitem');
    await conflicts.nth(1).waitFor();
    t.match(await row('wiki').innerText(), 'new');
    await keepPictures(page, 'conflict');
    await button(conflicts.filter({ hasText: 'mail' }), 'Keep mine').click();
    await conflicts.filter({ hasText: 'mail' }).waitFor({ state: 'detached' });
    await button(conflicts, "Take the cluster's").click();
    const ofSite = button(bar, 'Drop the change of site');
    for (const at of [2, 1, 0]) {
      await ofSite.nth(at).click();
      await ofSite.nth(at).waitFor({ state: 'detached' });
    }
    await button(bar, 'Review and commit').click();
    await press('Commit');
    await bar.waitFor({ state: 'detached' });
    t.match(await must('crm configure show mail vault wiki'), /mail.*priority=2.*vault.*priority=3.*wiki/s);
    t.equal(await page.locator('.staged').count(), 0);
  });

  await t.test('a preview warns of a lockout', async (t) => {
    const nobody = await logIn('norbert');
    await nobody.preview('acl enable');
    t.match(await nobody.dialog.innerText(), /locks you out: norbert/);
    await nobody.page.close();
  });

  await must('crm configure property enable-acl=true; crm_resource --wait');

  await t.test('a user with ACLs may restart a service whose meta attributes they write', async (t) => {
    const ann = await logIn('ann');
    await ann.preview('resource restart power');
    t.match(await ann.dialog.innerText(), /Permission denied/);
    await ann.press('Close');
    const lastStart = () => must(`cibadmin -Q --xpath "//lrm_rsc_op[@id='site_last_0'][@operation='start']"`);
    const before = await lastStart();
    await ann.preview('resource restart site');
    await ann.press('Apply');
    t.not(await lastStart(), before);
    await ann.settings('site');
    t.same([await ann.field('colour').isEditable(), await ann.field('target-role').isEditable()], [false, true]);
    t.notMatch(await ann.answer('rights'), /vault/);
    await ann.page.close();
  });

  await t.test('a conflict shows a user with ACLs nothing that they hide', async (t) => {
    const ann = await logIn('ann');
    await ann.stage('resource meta mail priority=5');
    await must(`crm cib rebase web-ui-ann; crm -c web-ui-ann resource param vault set fake Hidden2
      crm resource meta mail set priority 6`);
    await ann.bar.getByText(/may not read/).waitFor();
    t.match(await ann.bar.innerText(), /mine is 5, theirs is 6/);
    for (const path of ['draft', 'configured?id=mail']) t.notMatch(await ann.answer(path), /vault|Hidden/, path);
    t.match(await ann.answer('configured?id=vault'), /not found/);
    await button(ann.bar, 'Keep mine').click();
    await button(ann.bar, 'Keep mine').waitFor({ state: 'detached' });
    await button(ann.bar, "Take the cluster's").click();
    await button(ann.bar, 'Review and commit').click();
    await ann.press('Commit');
    t.match(await must('crm configure show mail vault'), /priority=5.*Hidden1/s);
    await ann.page.close();
  });

  await t.test('the editor shows and changes only what the ACLs allow', async (t) => {
    const ann = await logIn('ann');
    const text = ann.page.getByRole('textbox', { name: 'Configuration in crm syntax' });
    const review = async (word: string, replacement: string): Promise<void> => {
      await text.getByText(word, { exact: true }).dblclick();
      await ann.page.keyboard.insertText(replacement);
      await button(ann.page, 'Save and review').click();
    };
    await ann.go('#/configuration');
    await text.locator('.crm-keyword').first().waitFor();
    t.notMatch(await text.innerText(), /primitive vault|Hidden|Hunter/);
    t.match(await ann.answer('text?id=vault'), /does not exist/);
    await review('5', '8');
    await ann.press('Commit');
    t.match(await must('crm configure show mail vault'), /priority=8.*Hidden1/s, 'what is hidden stays');
    await review('red', 'blue');
    await ann.dialog.getByText(/Permission denied/).waitFor();
    t.match(await must('cibadmin --query'), /"red".*"Hunter22"/s);
    await ann.page.close();
  });

  await t.test('ACLs allow no undo, so none is offered', async (t) => {
    const adam = await logIn('adam');
    await adam.preview('resource meta mail priority=7');
    await adam.press('Apply');
    await adam.page.locator('.done').waitFor();
    t.equal(await button(adam.page, 'Undo').count(), 0);
    t.equal(await adam.page.getByRole('link', { name: 'History' }).count(), 0);
    await adam.page.close();
  });

  await t.test('a user who may write one group is offered only what that allows', async (t) => {
    await must(`crm -F configure load update - <<END
primitive blog ocf:pacemaker:Dummy
group own blog
group other mail
fencing_topology node1: power
role owner read xpath:/cib write ref:own
acl_target gus owner
END`);
    const gus = await logIn('gus');
    await gus.page.getByRole('link', { name: 'New resource' }).click();
    const places = gus.panel.locator('select[name=place]');
    await places.waitFor();
    t.same(await places.locator('option').allInnerTexts(), ['in group own, as the last member']);
    await gus.panel.getByLabel('Agent').fill('ocf:pacemaker:Dummy');
    await gus.panel.getByLabel('Name', { exact: true }).fill('feed');
    await button(gus.panel, 'Preview changes').click();
    await gus.dialog.getByText(/--group own|group own --future/).waitFor();
    await gus.press('Apply');
    for (const [id, offered] of Object.entries({ own: [], blog: ['Rename in the editor', 'Delete'] })) {
      await gus.open(id);
      await button(gus.panel, 'More actions').click();
      await gus.page.getByRole('menuitem', { name: 'Unmanage' }).waitFor();
      t.same(await gus.page.getByRole('menuitem', { name: /Rename|Delete/ }).allInnerTexts(), offered, id);
      await gus.page.keyboard.press('Escape');
    }
    await gus.go('#/fencing');
    await gus.page.getByText('node1, level 1').waitFor();
    t.equal(await button(gus.page, /Add level|Delete/).count(), 0);
    t.equal(await gus.page.getByRole('link', { name: 'New fence device' }).count(), 0);
    await gus.preview('resource delete own');
    await gus.dialog.getByText(/Permission denied/).waitFor();
    await gus.press('Close');
    await gus.go('#/configuration/blog');
    await gus.page.locator('.cm-content').getByText('blog', { exact: true }).first().dblclick();
    await gus.page.keyboard.insertText('news');
    await button(gus.page, 'Save and review').click();
    await gus.press('Commit');
    t.match(await must('crm configure show own'), 'group own news feed');
    await gus.page.close();
  });

  await t.test('a user who may only read gets no button that changes something', async (t) => {
    for (const user of ['vic', READER]) {
      const reader = await logIn(user);
      await reader.settings('site');
      const changing = /Stop|Start|Restart|Delete|manage|Preview|Add |Remove|maintenance|Move|Pin|Ban/;
      t.same(await button(reader.page, changing).and(reader.page.locator(':enabled')).allInnerTexts(), [], user);
      t.notOk(await reader.field('target-role').isEditable(), user);
      await reader.go('#/configuration');
      await reader.page.locator('[aria-readonly] .crm-keyword').first().waitFor();
      await reader.page.close();
    }
  });

  t.same(errors, []);
});
