/** The incident timeline and the constraint graph in a browser. SCREENSHOTS=DIRECTORY keeps a picture of each. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Locator, type Page } from 'playwright-core';
import t, { type Test } from 'tap';
import { startLab } from '../harness/lab-shell.js';
import { runUntil } from '../integration/docs/polling.js';

const CHROMIUM = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find(existsSync);
const TIMEOUT_MS = 120_000;

const FIVE = `
property stonith-enabled=true
rsc_defaults resource-stickiness=100
primitive power stonith:fence_lab
primitive database ocf:metronome:Stateful op monitor interval=5s role=Promoted op monitor interval=6s role=Unpromoted
clone databases database meta promotable=true
primitive address ocf:metronome:Dummy
primitive website ocf:metronome:Dummy params delay=1
primitive backup ocf:metronome:Dummy meta target-role=Stopped
colocation address-with-database inf: address databases:Promoted
order database-first Mandatory: databases:promote address:start
colocation website-with-address inf: website address
order address-first Mandatory: address website
colocation backup-apart -100: backup databases:Promoted
location website-home website 50: node2
fencing_topology node1: power
`;

/** Chains of five on node3; one cannot start, and four also wait for the website. */
const MORE = Array.from({ length: 39 }, (_, chain) => {
  const ids = ['volume', 'mount', 'ip', 'server', 'proxy'].map((name) => `${name}-${chain}`);
  return [
    ...ids.map((id) => `primitive ${id} ocf:metronome:Dummy${id === 'ip-21' ? ' meta target-role=Stopped' : ''}`),
    `order chain-${chain} Mandatory: ${ids.join(' ')}`,
    `location home-${chain} ${ids[0]} 50: node3`,
    chain < 4 ? `order late-${chain} Optional: website ${ids[4]}` : '',
  ].join('\n');
}).join('\n');

/** Measured in one step, because the page moves components when their state changes. */
const boxesOf = (elements: Locator): Promise<{ x: number; y: number; width: number; height: number }[]> =>
  elements.evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));

async function overlaps(elements: Locator): Promise<number> {
  const boxes = await boxesOf(elements);
  const meet = (a: (typeof boxes)[number], b: typeof a): boolean =>
    a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
  return boxes.filter((box, index) => boxes.slice(0, index).some((other) => meet(box, other))).length;
}

const colourOf = (page: Page, selector: string): Promise<string> =>
  page.evaluate(`getComputedStyle(document.querySelector('${selector}')).backgroundColor`);

/** @param parts selectors of parts that must all have different colours, in both themes */
async function inBothThemes(t: Test, page: Page, name: string, parts: readonly string[]): Promise<void> {
  const colours = new Set<string>();
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    for (const part of parts) colours.add(await colourOf(page, part));
    const directory = process.env['SCREENSHOTS'];
    if (directory) await page.screenshot({ path: join(directory, `${name}-${colorScheme}.png`) });
  }
  t.equal(colours.size, 2 * parts.length, `${name}: colours`);
  t.ok(
    await page.evaluate(
      '[...document.querySelectorAll("html, main")].every((each) => each.scrollWidth <= each.clientWidth)',
    ),
    `${name}: fits the window`,
  );
}

t.test('pictures', { skip: !CHROMIUM && 'chromium is not installed' }, async (t) => {
  const { directory, lab, sh } = await startLab(t, 3);
  const load = async (configuration: string): Promise<void> => {
    writeFileSync(join(directory, 'cluster.crm'), configuration);
    t.match(await sh('crm configure load update $T/cluster.crm; crm_resource --wait'), { status: 0 });
  };
  const crash = async (resource: string): Promise<string> => {
    const node = /node\d/.exec((await sh(`crm_resource --locate -r ${resource}`)).output)?.[0] ?? '';
    const witness = node === 'node1' ? 'node2' : 'node1';
    await sh("stonith_admin --history '*' --cleanup");
    await lab('kill', node);
    const state = () => sh("stonith_admin --history '*'; crm_mon -1", witness);
    const rejoined = /successful.*Online: \[ node1 node2 node3 \]/s;
    t.match((await runUntil(state, (output) => rejoined.test(output))).output, rejoined);
    t.match(await sh('crm_resource --wait', witness), { status: 0 });
    return node;
  };
  const browser = await chromium.launch({ executablePath: CHROMIUM as string, args: ['--no-sandbox'] });
  t.teardown(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
  page.setDefaultTimeout(TIMEOUT_MS);
  const errors: string[] = [];
  page.on('console', (message) => errors.push(message.text()));
  page.on('pageerror', (error) => errors.push(String(error)));
  await page.goto(/http:\S+/.exec((await lab('page')).output)?.[0] ?? '');

  for (const [count, configuration, victim] of [
    [5, FIVE, 'website'],
    [200, MORE, 'volume-0'],
  ] as const) {
    await t.test(`${count} resources`, async (t) => {
      await load(configuration);
      const node = await crash(victim);

      await page.getByRole('link', { name: 'Constraints' }).click();
      // The fence device has no constraint.
      await page
        .locator('.vertex')
        .nth(count - 2)
        .waitFor();
      t.equal(await page.locator('.vertex').count(), count - 1);
      t.equal(await overlaps(page.locator('.vertex')), 0, 'no two resources overlap');
      await page.locator('.vertex.running', { hasText: /^databasespromoted on node\d/ }).waitFor();
      t.equal(await page.locator('.edge', { hasText: 'after promote' }).count(), 1, 'two constraints share an arrow');
      // Components with an outage come first. The page may still show the chains that were recovered.
      if (count > 5) await page.locator('.component:first-child', { hasText: 'server-21' }).waitFor();
      const states = count === 5 ? ['running', 'stopped'] : ['running', 'stopped', 'down'];
      await inBothThemes(
        t,
        page,
        `graph-${count}`,
        states.map((state) => `.vertex.${state}`),
      );

      await page.getByRole('link', { name: 'Incidents' }).click();
      const incident = page.locator('.incident[open]');
      t.match(await incident.locator('summary').innerText(), `${node} was lost`);
      t.equal(await incident.locator('.lane[data-node]').count(), 3, 'a lane per node');
      t.equal(await incident.locator(`[data-node="${node}"] :is(.cause, .fencing)`).count(), 2);
      t.ok((await incident.locator('.lane[data-node] .operation').count()) >= 3, 'operations are drawn');
      await incident.getByRole('button', { name: victim, exact: true }).click();
      await incident.getByLabel(`Why ${victim} was down`).waitFor();
      // Of 200 resources, the first may be started only when its node is back, and then needs no placement.
      const account = count === 5 ? /Placement.*Downtime.*before detection/s : /Chain.*Downtime.*before detection/s;
      t.match(await incident.locator('.account').innerText(), account);
      t.ok(((await boxesOf(incident.locator('.timeline')))[0]?.height ?? 0) < 700, 'the timeline fits a screen');
      await inBothThemes(t, page, `timeline-${count}`, ['.span.operation', '.span.fencing', '.span.down']);
    });
  }
  await t.test('the constraint form, fencing and revisions', async (t) => {
    await page.getByRole('link', { name: 'Constraints' }).click();
    const form = page.getByRole('form', { name: 'New constraint' });
    await form.getByLabel('Resource', { exact: true }).selectOption('backup');
    await form.getByLabel('Relation').selectOption('runs apart from');
    await form.getByLabel('Other resource').selectOption('website');
    await form.getByRole('button').click();
    await page.getByRole('button', { name: 'Apply' }).click();
    await page.getByText('backup is anti-colocated with website', { exact: true }).last().waitFor();
    await page.getByRole('link', { name: 'Fencing' }).click();
    await page.getByRole('heading', { name: 'Devices' }).waitFor();
    t.match(await page.locator('main').innerText(), /stonith:fence_lab.*node1, level 1\s+power/s);
    await inBothThemes(t, page, 'fencing', ['.verdict']);
    await page.getByRole('link', { name: 'History' }).click();
    t.match(await page.locator('.history li').first().innerText(), /pcs constraint colocation.*Revision 0\.\d+/s);
  });
  await t.test('long lists', async (t) => {
    await page.setViewportSize({ width: 1280, height: 900 });
    await page.getByRole('link', { name: 'Status', exact: true }).click();
    await page.locator('table').getByRole('link', { name: 'proxy-38', exact: true }).click();
    const heading = page.getByRole('heading', { name: 'proxy-38', exact: true });
    // The panel grows while its forms load.
    await page.getByRole('tab', { name: 'Settings' }).click();
    await page.getByRole('heading', { name: 'Meta attributes of proxy-38' }).waitFor();
    await page.getByText(/^More parameters/).waitFor();
    await heading.waitFor();
    t.ok(await page.evaluate('document.querySelector(".scroll").scrollTop > 1000'), 'the list stays where it was');
    t.ok(
      (await boxesOf(page.locator('.node, thead .column'))).filter(({ y }) => y > 0 && y < 330).length === 6,
      'the nodes stay in view',
    );
    t.ok(
      (await boxesOf(heading)).every(({ y }) => y >= 0 && y < 900),
      'the panel is in view',
    );

    await page.locator('.command-bar input').fill('node standby --all');
    await page.keyboard.press('Enter');
    await page.getByText(/^Total: /).waitFor();
    await page.setViewportSize({ width: 375, height: 700 });
    const boxes = await boxesOf(page.locator('dialog, dialog footer button'));
    t.equal(
      boxes.filter(({ x, y, width, height }) => x + width <= 375 && y + height <= 700).length,
      4,
      'a preview and its buttons fit a phone',
    );
  });
  t.same(errors, [], 'no errors in the console');
});
