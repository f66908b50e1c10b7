/** pcsd's page over HTTPS, with a real login, on hosts that lose power. */
import { existsSync } from 'node:fs';
import { chromium } from 'playwright-core';
import t from 'tap';
import { formCluster, installPackage } from '../harness/debian/cluster.js';
import { addressOf, withDebianHosts } from '../harness/debian/hosts.js';
import { runStages, type Stage } from '../harness/debian/scenario.js';

const CHROMIUM = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find(existsSync);
const ACCOUNT = 'useradd -G haclient alice; echo alice:wonderland | chpasswd; systemctl start pcsd';
const CONFIGURATION = `primitive site ocf:metronome:Dummy op monitor interval=10s
location home site 10: node1
commit`;

const STAGES: Record<string, Stage> = {
  async 'a user logs in, and continues on another node after the first has died'(t, hosts) {
    await installPackage(hosts);
    await formCluster(hosts);
    await hosts.each((host) => hosts.run(host, ACCOUNT));
    await hosts.run('node1', 'crm -w configure', CONFIGURATION);
    await hosts.each((host) => hosts.until(host, 'curl -ks https://localhost:2224/'));
    const names = hosts.names.map((host) => `MAP ${host} ${addressOf(host)}`).join();
    const args = ['--no-sandbox', '--no-proxy-server', `--host-resolver-rules=${names}`];
    const browser = await chromium.launch({ executablePath: CHROMIUM as string, args });
    t.teardown(() => browser.close());
    const page = await browser.newPage({ ignoreHTTPSErrors: true });
    page.setDefaultTimeout(120_000);
    const logIn = async (host: string, password: string): Promise<void> => {
      await page.getByRole('heading', { name: `Log in to ${host}` }).waitFor();
      await page.getByLabel('User').fill('alice');
      await page.getByLabel('Password').fill(password);
      await page.getByRole('button', { name: 'Log in' }).click();
    };
    const siteOn = (host: string) => page.locator(`tr:has(.name:text-is("site")) .started[data-node="${host}"]`);

    await page.goto('https://node1:2224/');
    await logIn('node1', 'wrong');
    await page
      .getByRole('alert')
      .getByText(/password/i)
      .waitFor();
    await logIn('node1', 'wonderland');
    await siteOn('node1').waitFor();
    t.match(await page.context().cookies(), [{ secure: true, httpOnly: true }]);

    hosts.bootsAfterFencing = false;
    await hosts.crash('node1');
    await page.getByRole('alert').getByRole('link', { name: 'node2' }).click();
    await logIn('node2', 'wonderland');
    await siteOn('node2').waitFor();
    t.same(hosts.fenced, ['reboot node1']);

    await page.getByRole('link', { name: 'site', exact: true }).click();
    await page.getByRole('button', { name: 'Stop', exact: true }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Apply' }).click();
    await page.getByText(/went as planned/).waitFor();
    t.match(await hosts.run('node2', 'crm cib log 1'), /alice +pcs resource disable site/);

    await page.getByRole('navigation').getByRole('link', { name: 'Incidents' }).click();
    const rows = page.locator('.incident', { hasText: 'node1 was lost' }).locator('tbody tr');
    t.match(await rows.innerText(), /^site\s+node1\s+node2\s+.*\ds/);
  },
};

if (!CHROMIUM) t.plan(0, 'chromium is not installed');
else if (withDebianHosts()) t.test("pcsd's page", { timeout: 0 }, (t) => runStages(t, { count: 2 }, STAGES));
