/** A simulated cluster with a few services that depend on each other. */

import assert from 'node:assert/strict';
import { parseXml } from '../../../cib/xml/parse.js';
import { primitive } from '../../harness/cib.js';
import type { Random } from '../random.js';
import { PLAIN } from './features.js';
import { Site } from './site.js';

const monitored = (id: string): string =>
  primitive(id, `<operations><op id="${id}-monitor" name="monitor" interval="2s" timeout="20s"/></operations>`);

const RESOURCES = `${monitored('data')}<group id="shop">${monitored('ip')}${monitored('web')}</group>${monitored('other')}`;
const CONSTRAINTS = '<rsc_order id="data-first" first="data" then="shop"/>';
export const SERVICES = ['data', 'ip', 'web'];

export class Shop {
  protected readonly site: Site;

  constructor(
    protected readonly random: Random,
    features = PLAIN,
  ) {
    this.site = new Site(random, { ...features, resourceDefaults: { 'resource-stickiness': 100 } });
  }

  protected async until(holds: () => boolean): Promise<void> {
    if (!holds()) await this.site.timeline.play(300_000, holds);
    assert(holds(), 'timed out');
  }

  protected async reply<T>(request: Promise<T>): Promise<T> {
    let isDone = false;
    void request.then(() => {
      isDone = true;
    });
    await this.until(() => isDone);
    return request;
  }

  protected async settle(): Promise<void> {
    await this.site.timeline.play(3000);
    await this.until(() => this.site.isIdle);
  }

  protected async setUp(resources = RESOURCES, constraints = CONSTRAINTS): Promise<void> {
    const { site } = this;
    for (const node of site.nodelist) site.boot(node);
    await this.settle();
    const input = parseXml((await this.reply(site.query(site.dc))) ?? '').child('configuration');
    for (const each of input?.child('resources')?.elements() ?? []) if (each.get('class') !== 'stonith') each.remove();
    for (const each of parseXml(`<r>${resources}</r>`).elements()) input?.child('resources')?.append(each.clone());
    input?.child('constraints')?.remove();
    input?.append(parseXml(`<constraints>${constraints}</constraints>`));
    assert(await this.reply(site.change(site.dc, { operation: 'replace', section: 'configuration', input })));
    await this.settle();
  }
}
