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
import type { Applied } from '../../web/change/request.js';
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

/** A request that the page's own buttons would not send. */
async function postFrom(page: Page, path: string, data: object): Promise<Applied & { message?: string }> {
  const { origin } = new URL(page.url());
  return (await page.request.post(`${origin}/page/${path}`, { data, headers: { Origin: origin } })).json();
}

function controlsOf(page: Page) {
  const dialog = page.getByRole('dialog');
  const press = (name: string) => dialog.getByRole('button', { name, exact: true }).click();
  return {
    dialog,
    press,
    async choose(menu: string, ...entries: readonly string[]) {
      await page.getByRole('button', { name: menu }).click();
      for (const name of entries) await page.getByRole('menuitem', { name, exact: true }).click();
    },
    card: (node: string) => page.getByRole('list', { name: 'Nodes' }).getByRole('listitem', { name: node }),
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
  const { dialog, press, choose, card, row, headline, type, apply } = controlsOf(page);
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
    t.same(shown.toSorted(), rows.map((line) => line.split('\t').slice(0, 2).join(' ')).sort());
    t.same(shown.slice(0, 2), ['pg-clone running', 'shop running'], 'the highest priorities lead');
    t.match(await card('node1').innerText(), /node1.*online.*\d services.*power/s);
    t.ok(
      await page.evaluate(
        '[...document.querySelectorAll("html, main, .nodes, .scroll")].every((each) => each.scrollHeight <= each.clientHeight)',
      ),
      'nothing scrolls',
    );
    await keepPicture(page, 'light');
    await page.setViewportSize(PHONE);
    const top = (await row('pg-clone').boundingBox())?.y ?? PHONE.height;
    t.ok(top < PHONE.height / 3, 'on a phone, the services begin in the top third');
    await page.getByRole('button', { name: 'Navigation', exact: true }).click();
    await page.getByRole('link', { name: 'Status' }).click();
    await page.getByRole('navigation').waitFor({ state: 'hidden' });
    await page.setViewportSize(DESKTOP);
  });

  await t.test('a menu works with the keyboard, and Escape closes it before the panel', async (t) => {
    await row('wiki').locator('.name').click();
    await page.getByRole('button', { name: 'More actions' }).press('Enter');
    await page.locator('.item:focus', { hasText: 'Move to' }).press('ArrowUp');
    await page.locator('.item:focus', { hasText: 'Delete' }).press('Escape');
    await page.getByRole('menu').waitFor({ state: 'hidden' });
    t.ok(await page.getByRole('complementary', { name: 'wiki' }).isVisible());
    await page.keyboard.press('Escape');
    await page.getByRole('complementary', { name: 'Recent events' }).waitFor();
  });

  await t.test('the health check has a cell for each service and failed node', async (t) => {
    await must('crm configure location not-1 backup -inf: node1; crm configure location not-2 backup -inf: node2');
    await must('crm_resource --wait');
    await page.getByRole('link', { name: 'Health' }).click();
    await page.getByRole('button', { name: 'Run full check' }).click();
    await page.getByText('node2: pacemaker is active').waitFor();
    const cellsOf = (name: string) =>
      page.locator('.matrix tr', { has: page.getByRole('link', { name, exact: true }) }).getByRole('cell');
    t.same(await cellsOf('backup').allInnerTexts(), ['not affected', 'not affected', 'stays down']);
    t.match(await cellsOf('cache-clone').allInnerTexts(), Array(3).fill(/keeps running/));
    await cellsOf('pg-clone').getByRole('button', { name: /\d s/ }).hover();
    t.match(await page.locator('.legend').innerText(), /If node\d fails, pg-clone is down for .*detection/);
    await keepPicture(page, 'health');
    await must('pcs resource ban ldap node1; pcs resource ban ldap node2; crm_resource --wait');
    await page
      .getByRole('region', { name: 'Errors' })
      .getByText(/recovery of .*ldap.* is blocked by/)
      .waitFor();
    await cellsOf('ldap').last().getByText('stays down').waitFor();
    await must('crm configure delete not-1 not-2; crm -w resource clear ldap');
    await page.getByRole('link', { name: 'Status' }).click();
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
    await choose('More actions', 'Move to', 'node2');
    await dialog.getByText(/mail would not move to node2: .*mail-off-node2/).waitFor();
    await press('Close');
    await must('crm -w resource param nfs-fs set delay 1');
    await settle();
    await page.evaluate(RECORD_HEADLINES);
    await row('nfs').getByRole('link', { name: 'nfs' }).click();
    await choose('More actions', 'Move to', 'node3');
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
    // A service's origin is shown until its node is fenced.
    await must('crm -w resource param power set pcmk_delay_base 6s');
    await page.goto(new URL('/', page.url()).href);
    await settle();
    const order = await page.locator('.name').allInnerTexts();
    await lab('kill', 'node3');
    await headline(/^node3 was lost; recovering/);
    await row('nfs')
      .getByText(/^node3 → node[12]$/)
      .waitFor();
    await keepPicture(page, 'failover');
    t.same(await page.locator('.name').allInnerTexts(), order, 'no row has moved');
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

  await t.test("a node's menu stops the cluster there, unless that costs the quorum", async (t) => {
    const stop = (body: object) => postFrom(page, 'stop', body);
    t.match(await stop({ node: 'node2', digest: 'outdated' }), { plan: { commands: ['pcs cluster stop node2'] } });
    t.match(await stop({ node: '--all' }), { message: 'Invalid node name.' });
    t.match(await stop({ node: 'node9' }), { message: /node9/ });
    await type('resource meta legacy-ftp priority=1');
    await press('Apply');
    await page
      .locator('.done')
      .getByText(/went as planned|Done/)
      .waitFor();
    await choose('Actions for node2', 'Stop the cluster here');
    await dialog.locator('.effects').waitFor();
    t.equal(await page.locator('.done').count(), 0, 'the notice of an earlier success is gone');
    t.match(await dialog.locator('.effects').innerText(), /Shutdown\s+node2.*node2 → node[13]/s);
    t.match(await dialog.locator('.effects').innerText(), /node2 → node[13]\s+.*(?:node2 is shutting down|same cause)/);
    t.notMatch(await dialog.innerText(), 'may start on', 'the DC keeps the planned destinations');
    t.match(await must('crm_mon -1'), 'Online: [ node1 node2 node3 ]', 'nothing was stopped yet');
    await press('Stop the cluster on node2');
    await dialog.waitFor({ state: 'detached' });
    await headline('node2 is offline; all enabled services are running');

    await choose('Actions for node3', 'Stop the cluster here');
    await dialog.getByText(/loss of the quorum/).waitFor();
    t.ok(await dialog.getByRole('button', { name: 'Stop the cluster on node3' }).isDisabled());
    const { plan } = await stop({ node: 'node3' });
    t.match(await stop({ node: 'node3', digest: plan?.digest }), { plan: { needsForce: true } });
    await dialog.getByLabel('Stop it even if the quorum is lost').check();
    await press('Stop the cluster on node3');
    await dialog.waitFor({ state: 'detached' });
    await headline(/^No quorum/);

    for (const node of ['node2', 'node3']) await card(node).getByRole('button', { name: 'Start' }).click();
    await page.getByText('3 of 3 nodes online').waitFor();
    await settle();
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
    await page.getByRole('listitem').filter({ hasText: 'chat prefers node2' }).locator('.staged').waitFor();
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
    await page.getByRole('link', { name: 'Status' }).click();
    await row('chat').locator('.staged').waitFor();
    await row('chat').locator('.name').click();
    await page.getByRole('button', { name: 'Start', exact: true }).waitFor();
    await page.getByRole('button', { name: 'Discard' }).click();
    await page.getByRole('button', { name: 'Discard all its changes' }).click();
    await page.getByRole('region', { name: 'Draft' }).waitFor({ state: 'detached' });
    t.notMatch(await must('crm cib list'), 'web-ui');
  });

  await t.test('a fence device and a level are added, with commands that a shell can take', async (t) => {
    await page.getByRole('link', { name: 'Fencing' }).click();
    const levels = page.getByRole('region', { name: 'Levels' });
    await levels.getByRole('combobox', { name: 'Node' }).selectOption('node2');
    await levels.getByRole('combobox', { name: 'Level' }).selectOption('1');
    await levels.getByLabel('power').check();
    await levels.getByRole('button', { name: 'Add level' }).click();
    await press('Apply');
    const remove = levels.getByRole('button', { name: 'Delete node2, level 1' });
    await remove.click();
    await press('Apply');
    await remove.waitFor({ state: 'detached' });
    await page.getByRole('link', { name: 'New fence device' }).click();
    await page.locator('#agents option[value="stonith:fence_lab"]').waitFor({ state: 'attached' });
    t.equal(await page.locator('#agents option:not([value^="stonith:"])').count(), 0);
    await type('stonith update power pcmk_host_map=node1:a;node2:b');
    t.equal(await dialog.locator('.command').innerText(), "pcs stonith update power 'pcmk_host_map=node1:a;node2:b'");
    await press('Cancel');
    await page.getByRole('link', { name: 'Status', exact: true }).click();
  });
  await t.test('a tag is found and stopped, and an operation of a template is overridden', async (t) => {
    await page.getByRole('searchbox').fill('apps');
    await page.getByRole('button', { name: 'Stop all' }).click();
    t.same(
      await page
        .locator('tbody .name')
        .allInnerTexts()
        .then((ids) => ids.sort()),
      ['billing', 'shop', 'wiki'],
    );
    t.match(await dialog.locator('.effects').innerText(), /Stop group wiki/);
    await press('Cancel');
    await page.getByRole('searchbox').fill('');
    await row('reports').locator('.name').click();
    const monitor = page.locator('.panel details').filter({ hasText: 'interval=15s' });
    await monitor.locator('summary').first().click();
    t.equal(await monitor.getByRole('link', { name: 'daemon' }).getAttribute('href'), '#/configuration/daemon');
    t.ok(await page.locator('.services .scroll').evaluate((each) => each.scrollWidth <= each.clientWidth));
    await monitor.getByLabel('timeout').fill('45s');
    await page.keyboard.press('Enter');
    t.match(await dialog.locator('.diff').innerText(), /reports.*monitor.*timeout=45s/s);
    await press('Cancel');
    await choose('More actions', 'Rename in the editor');
    await page.getByRole('heading', { name: 'Configuration / reports' }).waitFor();
    await page.getByRole('link', { name: 'Status', exact: true }).click();
  });
  await t.test('a service waits for its ticket, and the command that grants it has no button', async (t) => {
    await must('crm configure rsc_ticket t1 site-a: reports loss-policy=stop');
    await headline('reports waits for ticket site-a');
    t.match(await page.locator('.counts').innerText(), '1 waiting for a ticket · 1 disabled');
    await row('reports').locator('.name').click();
    t.match(await page.locator('.suggestion').innerText(), 'crm_ticket --ticket site-a --grant --force');
    t.equal(await page.locator('.suggestion button').count(), 0);
    await page.keyboard.press('Escape');
    await must('crm configure delete t1');
    await settle();
  });
  await t.test('one form gives a service its address', async (t) => {
    await page.getByRole('link', { name: 'Status' }).click();
    await page.getByRole('link', { name: 'New resource' }).click();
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
    await page.getByRole('button', { name: 'Apply' }).waitFor();
    t.notMatch(await dialog.innerText(), 'refresh', 'the cluster probes by itself');
    await press('Apply');
    await page.getByText('the probes found no change').waitFor();
    await settle();
    t.match(await must('crm configure get_property maintenance-mode'), 'false');
  });

  await t.test("on a phone, a failure has its cause and the agent's output, and a verdict is in front", async (t) => {
    await sh(`crm -w resource param chat set state '/missing/${MARKUP}'`);
    await page.getByRole('link', { name: 'Status' }).click();
    await headline(/^chat failed on node\d; chat is down/);
    await page.setViewportSize(PHONE);
    await page.getByRole('button', { name: /^Affected/ }).click();
    t.match(await page.locator('tbody').innerText(), /^chat.*down.*start of chat failed/s);
    t.ok(
      await page.evaluate(
        '[...document.querySelectorAll("html, main")].every((each) => each.scrollWidth <= innerWidth)',
      ),
      'it fits',
    );
    await row('chat').locator('.name').click();
    t.match(await page.locator('.panel .pairs').innerText(), MARKUP);
    await page.getByRole('tab', { name: 'Logs' }).click();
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
      async stop(node) {
        errors.push(`ann ran pcs for ${node}`);
        return { status: 0, output: '' };
      },
      server: () => ({ name: 'node1', peers: [{ name: 'node2', url: 'https://node2.invalid:2224/' }] }),
    });
    const server = createServer(requestListener(new FakeHost(), async () => ({ kind: 'refused' }), site));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    t.teardown(() => server.close().closeAllConnections());
    const hers = await open(`http://127.0.0.1:${(server.address() as AddressInfo).port}/#key=any`);
    t.teardown(() => hers.close());
    const ann = controlsOf(hers);
    await ann.row('wiki').waitFor();
    t.equal(await ann.row('billing').count(), 0);
    t.match(await hers.locator('.bar').innerText(), /Served by\s+node1.*ann/s);
    await ann.row('wiki').locator('.name').click();
    await hers.getByRole('button', { name: 'Restart' }).waitFor();
    await ann.row('shop').locator('.name').click();
    await hers.getByRole('heading', { name: 'shop', exact: true }).waitFor();
    for (const name of [/^(?:Stop|Restart|More actions)$/, /^Actions for/, /^Maintenance mode/])
      t.equal(await hers.getByRole('button', { name }).count(), 0, `no button ${name}`);
    t.equal(await hers.getByRole('link', { name: /^(?:Incidents|History)$/ }).count(), 0);
    t.match(await postFrom(hers, 'stop', { node: 'node2', force: true }), { message: /ACLs restrict/ });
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
    await hers.getByRole('tab', { name: 'Logs' }).click();
    await hers
      .locator('.logs')
      .getByText(/root.*hacluster/)
      .waitFor();
    t.equal(await hers.locator('.logs pre').count(), 0, "no agent's output");
    await hers.evaluate(`location.hash = '#/history'`);
    await hers.locator('.trail').getByText('History').waitFor();
    await hers.getByText('Loading the history').waitFor({ state: 'detached' });
    t.notMatch(await hers.locator('main').textContent(), 'group billing');
    await hers.getByRole('link', { name: 'Settings' }).click();
    t.match(await hers.getByRole('region', { name: 'Access control' }).innerText(), /enabled.*write wiki.*ann\s+team/s);
    t.equal(await hers.getByText('Edit cluster properties').count(), 0);
    server.close().closeAllConnections();
    const other = hers.getByRole('alert').getByRole('link', { name: 'node2' });
    t.equal(await other.getAttribute('href'), 'https://node2.invalid:2224/', 'the links outlast the server');
  });
  t.same(errors, []);
});
