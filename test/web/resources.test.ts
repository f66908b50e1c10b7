import t from 'tap';
import { parseXml } from '../../cib/xml/parse.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configured } from '../../web/queries/configured.js';

const formOf = (resources: string) => {
  const output = parseXml(`<cib epoch="1"><configuration><resources>${resources}</resources></configuration></cib>`);
  return configured({ call: async () => ({ output }) } as unknown as CibClient, 'r');
};

t.test("the form of a resource with a template has the template's agent and operations", async (t) => {
  const { agent, operations } = await formOf(`<template id="t" class="ocf" provider="p" type="A"><operations>
    <op id="often" name="monitor" interval="10s"/><op id="deep" name="monitor" interval="60s" role="Started"/>
    <op id="start" name="start" interval="0"/></operations></template><primitive id="r" template="t"/>`);
  t.equal(agent, 'ocf:p:A');
  t.same(
    operations.map(({ scope, owner }) => `${owner}.${scope}`),
    ['t.monitor.10s', 't.monitor.60s', 't.start'],
  );
});
