/** An operator's day in the browser, on examples/company.crm. SCREENSHOTS=DIRECTORY keeps the manual's pictures. */
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import t from 'tap';
import { requestListener } from '../../daemon/pcsd/server.js';
import { openLive } from '../../lib/clients/cib/live.js';
import { connectFencer } from '../../lib/clients/fencer/live.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { siteOf } from '../../web/site.js';
import { startLab } from '../harness/lab-shell.js';
import { FakeHost } from '../harness/pcsd-host.js';

const CHROMIUM = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find(existsSync);
const DESKTOP = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 844 };
const MARKUP = '<img src=x onerror=alert(1)>';

async function keepPicture(page: Page, name: string): Promise<void> {
  const directory = process.env['SCREENSHOTS'];
  if (directory) await page.screenshot({ path: join(directory, `${name}.png`) });
}

function controlsOf(page: Page) {
  const dialog = page.getByRole('dialog');
  const press = (name: string) => dialog.getByRole('button', { name, exact: true }).click();
  return {
    dialog,
    press,
    row: (id: string) => page.locator(`tr:has(.name:text-is("${id}"))`),
    headline: (name: string | RegExp) => page.getByRole('heading', { level: 1, name }).waitFor(),
    async type(line: string) {
      await page.locator('.command-bar input').fill(line);
      await page.keyboard.press('Enter');
      await dialog.locator('.command').first().waitFor();
    },
    async apply(label = 'Apply') {
      await press(label);
      await page.getByText(/went as planned/).waitFor();
    },
  };
}

/** Records every headline with its level from now on. */
const RECORD_HEADLINES = `{
  globalThis.seen = new Set();
  new MutationObserver(() => seen.add(document.querySelector('.verdict').className + ': ' + document.querySelector('h1').textContent))
    .observe(document.querySelector('.verdict'), { subtree: true, characterData: true, childList: true, attributes: true });
}`;

t.test('the page of a company', { skip: !CHROMIUM && 'chromium is not installed' }, async (t) => {
  const { lab, sh } = await startLab(t, 3);
  const must = async (script: string, node?: string): Promise<string> => {
    const { status, output } = await sh(script, node);
    if (status !== 0) throw new Error(`${script}: ${output}`);
    return output;
  };
  await must(`crm configure load update ${resolve('examples/company.crm')}; crm_resource --wait`);
  const browser = await chromium.launch({ executablePath: CHROMIUM as string, args: ['--no-sandbox'] });
  t.teardown(() => browser.close());
  const errors: string[] = [];
  async function open(url: string): Promise<Page> {
    const page = await browser.newPage({ viewport: DESKTOP });
    page.setDefaultTimeout(90_000);
    page.on('pageerror', (error) => errors.push(String(error)));
    page.on('dialog', (alert) => errors.push(`script ran: ${alert.message()}`));
    await page.goto(url);
    return page;
  }
  const page = await open(/http:\S+/.exec((await lab('page')).output)?.[0] ?? '');
  const { dialog, press, row, headline, type, apply } = controlsOf(page);
  const settle = () => headline('All enabled services are running');

  await t.test("one screen has the shell's services", async (t) => {
    await settle();
    const rows = (await must('crm get services')).trim().split('\n');
    const shown = await page
      .locator('tbody tr')
      .evaluateAll((all) =>
        all.map(
          (each) => `${each.querySelector('.name')?.textContent} ${each.querySelector('.condition')?.textContent}`,
        ),
      );
    t.same(
      shown,
      rows.map((line) => line.split('\t').slice(0, 2).join(' ')),
    );
    t.ok(
      await page.evaluate(
        '[document.documentElement, document.querySelector(".scroll")].every((each) => each.scrollHeight <= each.clientHeight)',
      ),
      'nothing scrolls',
    );
    await keepPicture(page, 'light');
  });

  await t.test('a preview begins with what stays down, and has the warnings and the diff', async (t) => {
    await must('crm -w node standby node3');
    await type('node standby node1');
    t.match(await dialog.locator('.effects li').first().innerText(), /Stop\s+group mail.*stays down/s);
    t.match(await dialog.innerText(), /single point of failure.*~ node node1\s+\+ attributes standby=on/s);
    await page.emulateMedia({ colorScheme: 'dark' });
    await keepPicture(page, 'dark');
    await page.emulateMedia({ colorScheme: 'light' });
    await press('Cancel');
    await must('crm -w node online node3');
  });

  await t.test('a move names its obstacle; a possible one raises no alarm; neither leaves a constraint', async (t) => {
    await row('mail').getByRole('link', { name: 'mail' }).click();
    await page.getByLabel('Move to …').selectOption('node2');
    await dialog.getByText(/mail would not move to node2: .*mail-off-node2/).waitFor();
    await press('Close');
    await must('crm -w resource param nfs-fs set delay 1');
    await settle();
    await page.evaluate(RECORD_HEADLINES);
    await row('nfs').getByRole('link', { name: 'nfs' }).click();
    await page.getByLabel('Move to …').selectOption('node3');
    await apply();
    await settle();
    const seen: string[] = await page.evaluate('[...seen]');
    t.match(seen.join('\n'), /^verdict busy: Moving .*nfs/m);
    t.same(
      seen.filter((each) => !/^verdict (?:busy|good)/.test(each)),
      [],
    );
    t.equal(await row('nfs').locator('.place').getAttribute('data-node'), 'node3');
    t.notMatch(await must('cibadmin -Q -o constraints'), 'cli-');
  });

  await t.test('a lost node is named, also in the title, and its fencing stays in view', async (t) => {
    await page.goto(new URL('/', page.url()).href);
    await settle();
    await lab('kill', 'node3');
    await headline(/^node3 was lost; recovering/);
    await keepPicture(page, 'failover');
    await page.waitForFunction(() =>
      (globalThis as { document?: { title: string } }).document?.title.includes('node3 was lost'),
    );
    await page.setViewportSize(PHONE);
    await keepPicture(page, 'phone');
    await page.setViewportSize(DESKTOP);
    await settle();
    await page.reload();
    await page.getByRole('complementary', { name: 'Recent events' }).getByText('node3 was fenced').waitFor();
    t.equal(await page.title(), 'lab');
    await page.getByText('3 of 3 nodes online').waitFor();
    await must('crm_resource --wait');
  });

  await t.test('a draft is staged, continued in the shell, and committed as one change', async (t) => {
    await type('resource create chat ocf:metronome:Dummy');
    await press('Add to draft');
    await page.getByRole('link', { name: 'Constraints' }).click();
    const form = page.getByRole('form', { name: 'New constraint' });
    await form.getByLabel('Resource', { exact: true }).selectOption('chat');
    await form.getByLabel('Node').selectOption('node2');
    await form.getByRole('button').click();
    await press('Add to draft');
    await page.getByRole('region', { name: 'Draft' }).getByText('create location-chat').waitFor();
    t.notMatch(await must('crm configure show'), 'chat');
    await must(`crm -c web-ui resource meta chat set description '${MARKUP}'`);
    await page.getByRole('button', { name: 'Review and commit' }).click();
    await dialog.getByText('Start chat').waitFor();
    t.match(await dialog.locator('.diff').innerText(), MARKUP);
    await apply('Commit');
    await page.getByRole('region', { name: 'Draft' }).waitFor({ state: 'detached' });
    t.match(await must('crm cib log 1'), /crm cib commit web-ui +\+chat \+location-chat/);
    await page.getByRole('link', { name: 'History' }).click();
    await page
      .locator('.history li')
      .first()
      .getByText(/^\+ primitive chat/)
      .waitFor();
    await type('resource disable chat');
    await press('Add to draft');
    await page.getByRole('button', { name: 'Discard' }).click();
    await page.getByRole('button', { name: 'Discard all its changes' }).click();
    await page.getByRole('region', { name: 'Draft' }).waitFor({ state: 'detached' });
    t.notMatch(await must('crm cib list'), 'web-ui');
  });

  await t.test('one form gives a service its address', async (t) => {
    await page.getByRole('link', { name: 'Status' }).click();
    await page.getByRole('link', { name: '+ New resource' }).click();
    await page.getByLabel('Agent', { exact: true }).fill('ocf:metronome:Dummy');
    await page.getByLabel('Name', { exact: true }).fill('blog');
    await page.getByLabel('Runs').selectOption('address');
    await page.getByRole('textbox', { name: 'IP address' }).fill('192.0.2.7/24');
    await page.getByRole('button', { name: 'Preview changes' }).click();
    // It is not applied, since a lab on loopback shares the host's interfaces.
    await dialog.locator('.diff').waitFor();
    t.match(await dialog.locator('.diff').innerText(), /ip=192\.0\.2\.7.*\+ group blog-group blog-ip blog/s);
    await press('Cancel');
    await page.keyboard.press('Escape');
  });

  await t.test('maintenance mode is in the headline, and its fix in Health is a button', async (t) => {
    await page.getByRole('button', { name: 'Maintenance mode' }).click();
    await press('Apply');
    await headline(/^Maintenance mode/);
    await page.getByRole('link', { name: 'Health' }).click();
    await page.getByRole('listitem').filter({ hasText: 'maintenance-mode=false' }).getByRole('button').first().click();
    await apply();
    await settle();
    t.match(await must('crm configure get_property maintenance-mode'), 'false');
  });

  await t.test("on a phone, a failure has its cause and the agent's output, and a verdict is in front", async (t) => {
    await sh(`crm -w resource param chat set state '/missing/${MARKUP}'`);
    await page.getByRole('link', { name: 'Status' }).click();
    await headline(/^chat failed on node\d; chat is down/);
    await page.setViewportSize(PHONE);
    t.match(await page.locator('tbody tr').first().innerText(), /chat.*down.*start of chat failed/s);
    t.ok(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'), 'it fits');
    await row('chat').locator('.name').click();
    await page.getByText('Logs', { exact: true }).click();
    t.match(await page.locator('.logs pre').first().innerText(), MARKUP);
    await page.getByRole('button', { name: 'Stop', exact: true }).click();
    await press('Apply');
    // A click fails if another element covers its target.
    await page.locator('.done').getByRole('button', { name: 'Close' }).click();
  });

  await t.test('a user with ACLs sees, stages and reads only what they allow', async (t) => {
    await must(`crm configure role team read xpath:/cib write ref:wiki deny ref:billing
      crm configure acl_target ann team; crm configure property enable-acl=true`);
    const { env } = process;
    const variables = (await must('env -0')).split('\0').filter(Boolean);
    process.env = Object.fromEntries(variables.map((each) => each.split(/=(.*)/s)));
    t.teardown(() => {
      process.env = env;
    });
    const user = { name: 'ann', groups: [] };
    const site = siteOf({
      access: {
        cib: (as, command = 'web page') => openLive({ ...process.env, CIB_user: as }, 'pcsd', { command }),
        fencer: () => connectFencer(process.env, 'pcsd'),
      },
      clock: {
        ...systemClock,
        after: (delay, callback) => clearTimeout.bind(null, setTimeout(callback, delay).unref()),
      },
      assets: new Map(readdirSync('dist/page').map((name) => [name, readFileSync(join('dist/page', name), 'utf8')])),
      secure: false,
      identify: async () => ({ kind: 'accepted', user }),
      refresh: () => user,
      actsAs: ({ name }) => name,
      may: (_, level) => level !== 'grant',
      start: async () => ({ status: 1, output: '' }),
    });
    const server = createServer(requestListener(new FakeHost(), async () => ({ kind: 'refused' }), site));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    t.teardown(() => server.close().closeAllConnections());
    const hers = await open(`http://127.0.0.1:${(server.address() as AddressInfo).port}/#key=any`);
    t.teardown(() => hers.close());
    const ann = controlsOf(hers);
    await ann.row('wiki').waitFor();
    t.equal(await ann.row('billing').count(), 0);
    await ann.type('resource disable shop');
    await ann.dialog.getByText(/Permission denied/).waitFor();
    await ann.press('Close');
    await ann.type('resource meta wiki priority=3');
    await ann.press('Add to draft');
    await hers.getByRole('region', { name: 'Draft' }).waitFor();
    await hers.getByRole('button', { name: 'Review and commit' }).click();
    await ann.press('Commit');
    await hers.getByRole('region', { name: 'Draft' }).waitFor({ state: 'detached' });
    t.match(await must('crm cib log 1'), /ann +crm cib commit web-ui-ann +~wiki/);
    await ann.type('resource meta wiki priority=4');
    await ann.press('Add to draft');
    await hers.getByRole('region', { name: 'Draft' }).waitFor();
    // The copy now holds the whole configuration.
    await must('crm cib rebase web-ui-ann');
    await ann.type('resource config');
    t.notMatch(await ann.dialog.innerText(), /group:? billing/i);
    await hers.keyboard.press('Escape');
    await ann.row('chat').locator('.name').click();
    await hers.getByText('Logs', { exact: true }).click();
    await hers
      .locator('.logs')
      .getByText(/root.*hacluster/)
      .waitFor();
    t.equal(await hers.locator('.logs pre').count(), 0, "no agent's output");
    await hers.getByRole('link', { name: 'History' }).click();
    await hers.getByText('Loading the history').waitFor({ state: 'detached' });
    t.notMatch(await hers.locator('main').textContent(), 'group billing');
  });
  t.same(errors, []);
});
