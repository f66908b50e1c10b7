/** The web server of docs/first-cluster.md. It stores nothing but its logs, so its client only reads. */
import { get } from 'node:http';
import { Client } from '../../harness/debian/client.js';
import { formCluster, installPackage, waitForNodes } from '../../harness/debian/cluster.js';
import { blocksOf, followManual } from '../../harness/debian/manual.js';
import { DATABASE_ADDRESS } from '../../harness/debian/mariadb.js';
import { disableThrottling } from '../../harness/debian/outages.js';
import { assertUnnoticed, FENCED, NOT_FENCED, type Service } from './cell.js';
import { moveToDisk } from './disks.js';

const PAGE = 'first-cluster';
const REQUEST_TIMEOUT_MS = 5000;

class Browser extends Client {
  protected request(): Promise<void> {
    const options = { agent: false, signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) };
    return new Promise((resolve, reject) => {
      get(`http://${DATABASE_ADDRESS}/`, options, (response) => {
        response.on('error', reject).resume();
        if (response.statusCode === 200) response.on('end', resolve);
        else reject(new Error(`HTTP status ${response.statusCode}`));
      }).on('error', reject);
    });
  }
}

export const APACHE: Service = {
  packages: ['apache2'],
  processes: 'pid=$(systemctl show -P MainPID apache2); echo $pid; pgrep -P $pid',

  async setUp(hosts) {
    await hosts.each((host) => moveToDisk(hosts, host, '/var/log/apache2'));
    await installPackage(hosts);
    await formCluster(hosts);
    await disableThrottling(hosts);
    await followManual(hosts, PAGE, 'Add a service');
    return new Browser();
  },

  async complete(hosts) {
    await waitForNodes(hosts);
    await hosts.until('node1', 'crm_resource --wait; crm_mon -1', /\* apache\s.*Started/);
    return [];
  },

  outcomes: {
    'power-cut': FENCED,
    'cut-network': FENCED,
    'frozen-node': FENCED,
    'killed-service': NOT_FENCED,
    'frozen-service': {
      ...NOT_FENCED,
      async operator(t, site) {
        await assertUnnoticed(t, site);
        await site.hosts.run(site.survivor, blocksOf(PAGE, 'Failures')[0].script);
      },
    },
    'full-disk': NOT_FENCED,
    'hung-fence-device': FENCED,
  },
};
