/** Moves, incidents and forms in a browser, on a small screen and a phone. SCREENSHOTS=DIRECTORY keeps pictures. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import t from 'tap';
import { startLab } from '../harness/lab-shell.js';

const CHROMIUM = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find(existsSync);
const LAPTOP = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };
const LONG_NAME = 'customer-reporting-and-invoicing-backend-for-the-northern-region';
const SINGLES = ['dns', 'ldap', 'mail', 'queue', 'reports', 'wiki', LONG_NAME];

const CONFIGURATION = `
rsc_defaults resource-stickiness=100
primitive power stonith:fence_lab
primitive shop-ip ocf:metronome:Dummy
primitive shop-web ocf:metronome:Dummy params delay=1
group shop shop-ip shop-web
primitive cache ocf:metronome:Dummy
clone caches cache
primitive proxy ocf:metronome:Dummy
order proxy-last Mandatory: shop proxy
location proxy-home proxy 50: node1
${SINGLES.map((id) => `primitive ${id} ocf:metronome:Dummy`).join('\n')}
location home { shop ${SINGLES.join(' ')} } 50: node3
`;

/** The start waits for a gate, and then fails. */
const GATED_AGENT = `#!/bin/sh
state=$OCF_RESKEY_directory/$OCF_RESKEY_CRM_meta_on_node
case $1 in
  meta-data) echo '<resource-agent name="Gated"><version>1.1</version><parameters><parameter name="directory"><content type="string"/></parameter></parameters><actions><action name="start" timeout="120s"/></actions></resource-agent>';;
  start)
    [ "$OCF_RESKEY_CRM_meta_on_node" != node1 ] || exec touch "$state"
    until [ -e "$OCF_RESKEY_directory/gate" ]; do sleep 0.1; done
    echo 'ocf-exit-reason:cannot open the data directory /srv/ledger/data, because the volume that the configuration names is not attached to this host; attach it, and then clean up' >&2
    exit 1;;
  stop) rm -f "$state";;
  monitor) [ -e "$state" ] || exit 7;;
esac
`;

t.test('operating', { skip: !CHROMIUM && 'chromium is not installed' }, async (t) => {
  const { directory, lab, sh } = await startLab(t, 3);
  const must = async (script: string): Promise<string> => {
    const { status, output } = await sh(script);
    if (status !== 0) throw new Error(`${script}: ${output}`);
    return output;
  };
  writeFileSync(join(directory, 'cluster.crm'), CONFIGURATION);
  await must('crm -w configure load update $T/cluster.crm');
  const browser = await chromium.launch({ executablePath: CHROMIUM as string, args: ['--no-sandbox'] });
  t.teardown(() => browser.close());
  const page = await browser.newPage({ viewport: LAPTOP });
  page.setDefaultTimeout(90_000);
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  await page.goto(/http:\S+/.exec((await lab('page')).output)?.[0] ?? '');

  const dialog = page.getByRole('dialog');
  const row = (id: string) => page.locator(`tr:has(.name:text-is("${id}"))`);
  const open = (tab: string) => page.evaluate(`location.hash = '#/${tab}'`);
  async function choose(id: string, ...entries: readonly string[]): Promise<void> {
    await row(id).locator('.name').click();
    await page.getByRole('complementary', { name: id }).getByRole('button', { name: 'More actions' }).click();
    for (const name of entries) await page.getByRole('menuitem', { name, exact: true }).click();
  }
  async function fitsBothScreens(name: string): Promise<boolean> {
    let fits = true;
    for (const size of [PHONE, LAPTOP]) {
      await page.setViewportSize(size);
      const pictures = process.env['SCREENSHOTS'];
      if (pictures)
        await page.screenshot({ path: join(pictures, `${name}-${size.width}.png`), animations: 'disabled' });
      fits &&= await page
        .locator('html, main, .beside:not(.wide) .scroll, .outages, .panel')
        .evaluateAll((all) => all.every((each) => each.scrollWidth <= each.clientWidth));
    }
    return fits;
  }

  await t.test('an incident appears by itself, with a row for each service', async (t) => {
    await open('incidents');
    await page.getByText('No incidents').waitFor();
    await lab('kill', 'node3');
    const incident = page.locator('.incident[open]', { hasText: 'node3 was lost' });
    await incident.getByText('9 services · longest down').waitFor();
    const rows = await incident.locator('tbody tr').allInnerTexts();
    t.same(rows.map((each) => each.split(/\s/)[0]).sort(), ['proxy', 'shop', ...SINGLES].sort());
    t.match(rows[0], /^shop\s+node3\s+node[12]\s+\S+s to \S+s$/);
    t.match(rows.join('\n'), /^proxy\s+node1\s+node1\s+\S+s$/m);
    t.ok(await fitsBothScreens('incident'));
    await incident.getByRole('button', { name: 'wiki' }).click();
    t.match(await incident.getByLabel('Why wiki was down').innerText(), /wiki moved from node3 to node[12].*Downtime/s);
  });

  await t.test("a phone's first screen has the last fault, and buttons for a finger", async (t) => {
    await open('cluster');
    await page.getByRole('heading', { name: 'All services are running', exact: true }).waitFor();
    t.ok(await fitsBothScreens('status'), 'a long name leaves the nodes in view');
    await page.setViewportSize(PHONE);
    t.ok(await page.locator('.verdict').getByText('node3 was fenced').isVisible());
    const box = await page.getByRole('button', { name: 'Actions for node1' }).boundingBox();
    t.ok(box && Math.min(box.width, box.height) >= 44);
    await page.setViewportSize(LAPTOP);
  });

  await t.test("a group's move names its pinned member, and its menu clears that pin", async (t) => {
    const node = await row('shop').locator('.place').getAttribute('data-node');
    await must(`crm configure location cli-prefer-shop-web shop-web role=Started inf: ${node}; crm_resource --wait`);
    await choose('shop', 'Move to', 'node3');
    await dialog.getByText(/shop would not move to node3: .*clear the moves and bans of shop-web/s).waitFor();
    await dialog.getByRole('button', { name: 'Close' }).click();
    await choose('shop', 'Clear pins and bans');
    await dialog.getByRole('button', { name: 'Apply' }).click();
    await page.getByText(/went as planned/).waitFor();
    t.notMatch(await must('cibadmin -Q -o constraints'), 'cli-');
  });

  await t.test('a move that fails has its own verdict, and leaves a later preview open', async (t) => {
    const openGate = (): void => writeFileSync(join(directory, 'gate'), '');
    t.teardown(openGate);
    writeFileSync(join(directory, 'Gated'), GATED_AGENT, { mode: 0o755 });
    await must(`mkdir -p $OCF_ROOT/resource.d/test; cp $T/Gated $OCF_ROOT/resource.d/test
      crm configure primitive ledger ocf:test:Gated params directory=$T op start timeout=120s meta target-role=Stopped
      crm configure location ledger-home ledger 50: node1; crm -w resource start ledger`);
    await choose('ledger', 'Move to', 'node2');
    await dialog.getByRole('button', { name: 'Apply' }).click();
    await row('ledger').getByText('Starting').first().waitFor({ state: 'attached' });
    await page.keyboard.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    await page.locator('.command-bar input').fill('resource disable wiki');
    await page.keyboard.press('Enter');
    await dialog.getByText('Stop wiki').waitFor();
    openGate();
    const notice = page.locator('.done', { hasText: 'but failed' });
    t.match(await notice.innerText(), /^move ledger to node2: .*start of ledger on node2: .*cannot open the data/s);
    t.match(await dialog.innerText(), /Stop\s+wiki/);
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await open('resource/ledger');
    const failure = page.locator('.panel .note.critical', { hasText: 'start of ledger on node2' }).first();
    t.match(await failure.innerText(), /node2: [^\n]+\ncannot open the data/, 'the reason has a line of its own');
    const [box, panel] = await Promise.all([notice.boundingBox(), page.locator('.panel').boundingBox()]);
    t.ok(box && panel && box.x + box.width <= panel.x, 'the notice leaves the panel free');
    await page.keyboard.press('Escape');
    await notice.getByRole('button', { name: 'Close' }).click();
  });

  await t.test('the notice of a typed operation names it', async (t) => {
    await page.locator('.command-bar input').fill('resource restart wiki');
    await page.keyboard.press('Enter');
    await dialog.getByRole('button', { name: 'Apply' }).click();
    t.match(await page.locator('.done', { hasText: 'went as planned' }).innerText(), /^restart wiki: /);
  });

  await t.test('the cause in a failed row is not cut off', async (t) => {
    await sh('crm resource ban ledger node1; crm_resource --wait');
    await open('cluster');
    await page.reload();
    const reason = page.locator('tr.critical .reason', { hasText: 'and then clean up' });
    t.ok(await reason.evaluate((each) => each.scrollHeight <= each.clientHeight && each.clientWidth > 600));
    t.ok(await fitsBothScreens('failed'));
  });

  await t.test("a clone's form has a clone's meta attributes", async (t) => {
    await row('caches').locator('.name').click();
    await page.getByRole('tab', { name: 'Settings' }).click();
    const form = page.getByRole('region', { name: 'Meta attributes of caches' });
    await form.getByText('More settings').click();
    t.match(await form.innerText(), 'clone-max');
    t.notMatch(await form.innerText(), 'remote-node');
  });

  const skip = !existsSync('/usr/sbin/fence_ipmilan') && 'fence-agents is not installed';
  await t.test("an agent's form begins with the address and login, and is searched", { skip }, async (t) => {
    await open('fencing');
    await page.getByRole('link', { name: 'New fence device' }).click();
    await page.getByLabel('Agent', { exact: true }).fill('fence_ipmilan');
    await page.getByLabel(/^ip /).fill('192.0.2.1');
    const visible = async (): Promise<string[]> =>
      (await page.locator('.panel label:visible').allInnerTexts()).map((text) => text.split(/\s/)[0] as string);
    t.same((await visible()).slice(2, 5), ['ip', 'username', 'password']);
    t.ok(await fitsBothScreens('form'));
    const search = page.getByLabel('Search the parameters');
    await search.fill('lanplus');
    await page.getByLabel(/^lanplus/).fill('1');
    t.notOk((await visible()).includes('username'));
    await page.getByLabel('Name', { exact: true }).fill('ipmi');
    await search.press('Enter');
    t.ok(await fitsBothScreens('search'));
    t.equal(await dialog.count(), 0, 'a search does not submit');
    await page.getByRole('button', { name: 'Preview changes' }).click();
    t.match(await dialog.locator('.command').innerText(), 'ip=192.0.2.1 lanplus=1', 'hidden fields keep their input');
  });

  await t.test('a server that never answers is reported', async (t) => {
    await page.clock.install();
    await page.route(/page\/events/, () => {});
    await Promise.all([page.waitForRequest(/page\/events/), page.reload()]);
    await page.clock.fastForward(15_000);
    t.match(await page.getByRole('alert').innerText(), 'No response from the server');
  });
  t.same(errors, []);
});
