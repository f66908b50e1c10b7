/** Fencing on real systemd hosts that boot faster than Corosync notices their loss. */
import t from 'tap';
import { formCluster, installPackage, waitForNodes } from '../harness/debian/cluster.js';
import { DebianHosts, withDebianHosts } from '../harness/debian/hosts.js';

const PACKAGES = ['apache2', 'booth', 'libnss-extrausers', 'sbd'];
const ROUNDS = Number(process.env['ROUNDS'] ?? 20);
const VIP = '192.168.1.100';
const CONFIGURATION = `primitive vip ocf:heartbeat:IPaddr2 params ip=${VIP} cidr_netmask=24 op monitor interval=5s
primitive web systemd:apache2 op monitor interval=2s timeout=100s
group site vip web
rsc_defaults resource-stickiness=100
property load-threshold=10000%`;
const BOOT_TIME = "cut -d' ' -f22 /proc/1/stat";

const nodeIn = (output: string): string => /node\d/.exec(output)?.[0] ?? '';

/** Runs a command on another host, and waits until the victim has rebooted and the site answers again. */
async function fence(hosts: DebianHosts, victim: string, command: string): Promise<void> {
  const witness = hosts.names.find((name) => name !== victim) as string;
  const before = (await hosts.run(victim, BOOT_TIME)).trim();
  await hosts.run(witness, `stonith_admin --history '*' --cleanup; ${command}`);
  await hosts.until(witness, `stonith_admin --history ${victim} --output-as xml`, /status="success"/);
  await hosts.until(witness, `test "$(ssh -o ConnectTimeout=2 ${victim} "${BOOT_TIME}")" -gt ${before}`);
  await hosts.until(witness, `crmadmin -S ${victim}`, /S_NOT_DC/);
  await waitForNodes(hosts);
  await hosts.until(witness, `crm_resource --wait && curl -sf -m 2 -o /dev/null http://${VIP}/`);
}

if (withDebianHosts(PACKAGES))
  t.test('only the faulty node is fenced, and only once', async (t) => {
    const hosts = await DebianHosts.start(3, PACKAGES);
    t.teardown(() => hosts.end());
    await installPackage(hosts);
    await formCluster(hosts);
    await hosts.each((host) => hosts.run(host, 'systemctl disable --now apache2; systemctl enable corosync pacemaker'));
    await hosts.run('node1', `echo '${CONFIGURATION}' | crm -w configure load update -`);
    const locate = async () => nodeIn(await hosts.until('node1', 'crm_resource -W -r web', /running on/));

    const active = await locate();
    const pid = () => hosts.run(active, 'systemctl show -p MainPID apache2');
    const before = await pid();
    await hosts.run(active, 'for i in $(seq 20); do systemctl daemon-reexec || true; done; crm_resource --wait');
    t.equal(await pid(), before, 'daemon-reexec restarts nothing');

    // A host that is back at once may get the site again.
    hosts.bootsAfterFencing = false;
    const other = hosts.names.find((name) => name !== active) as string;
    await hosts.run(other, `pcs stonith fence ${active}`);
    await hosts.until(other, `curl -sf -m 2 -o /dev/null http://${VIP}/`);
    hosts.bootsAfterFencing = true;
    await hosts.boot(active);
    await waitForNodes(hosts);
    t.same(hosts.fenced.splice(0), [`reboot ${active}`]);
    t.not(await locate(), active, 'pcs stonith fence moves the site');

    for (let round = 1; round <= ROUNDS; round++) {
      const dc = nodeIn(await hosts.until('node1', 'crmadmin -D', /node\d/));
      // With `terminate` the DC schedules its own fencing, as it does after a failed stop.
      await fence(
        hosts,
        dc,
        round % 2 ? `attrd_updater -N ${dc} -n terminate -U true` : `stonith_admin --reboot ${dc}`,
      );
      t.same(hosts.fenced.splice(0), [`reboot ${dc}`], `round ${round}`);
    }
  });
