// Speeds of the window and of the page. Results are asserted, times only printed.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import { sized } from './benchmark.ts';
import { passQuiz } from './quiz-player.ts';
import { expect, test, turnTo, whole } from './lab.ts';

const window = (file: string) => `${target}/bindings/${file}`;

const spread = (times: number[]) => {
  const sorted = [...times].sort((a, b) => a - b);
  const at = (share: number) => (sorted[Math.floor((sorted.length - 1) * share)] as number).toFixed(2);
  return `median ${at(0.5)}, 95th ${at(0.95)}`;
};

test('the window in Chromium', async ({ page }) => {
  await page.route('**/bench/*', (route) => {
    const file = route.request().url().split('/').pop() ?? '';
    if (!file) return route.fulfill({ contentType: 'text/html', body: '<!doctype html><title>bench</title>' });
    const contentType = file.endsWith('.wasm') ? 'application/wasm' : 'text/javascript';
    return route.fulfill({ contentType, body: readFileSync(window(file)) });
  });
  await page.goto('bench/');
  const body = JSON.stringify({
    lines: Array.from({ length: sized(4000, 10) }, (_, line) => ({ sku: `A-${line}`, name: `สินค้า ${line}`, quantity: line % 7, price: line / 4 })),
  });
  const { perStep, perBody, receives, canonical } = await page.evaluate(async ({ text, stepRounds, bodyRounds }) => {
    const { default: init, LifecycleLab } = await import('/bench/lifecycle.js' as string);
    await init({ module_or_path: '/bench/lifecycle_bg.wasm' });
    const lab = new LifecycleLab(undefined);
    const path = ['receive_cycle', { supported: [1, 2] }, 'redrive', 'consume', 'tick'];
    const perStep: number[] = [];
    for (let round = 0; round < stepRounds; round++) {
      const start = performance.now();
      for (let again = 0; again < 10; again++) {
        for (const action of path) lab.act(action);
        lab.restart();
      }
      perStep.push(((performance.now() - start) * 1000) / 60);
    }
    const bytes = new TextEncoder().encode(text);
    const perBody: number[] = [];
    for (let round = 0; round < bodyRounds; round++) {
      const start = performance.now();
      lab.act({ body: bytes });
      perBody.push(performance.now() - start);
    }
    const canonical: string = lab.act({ body: bytes }).view.record.body.canonical;
    lab.restart();
    const receives: number = path.map((action) => lab.act(action)).at(-1).view.record.total_receives;
    return { perStep, perBody, receives, canonical };
  }, { text: body, stepRounds: sized(400, 1), bodyRounds: sized(30, 1) });
  expect(receives).toBe(3);
  expect(canonical).toBe(JSON.stringify(JSON.parse(body), ['lines', 'name', 'price', 'quantity', 'sku']));
  console.log(`a step and its view across the window: ${spread(perStep)} us (budget: median 60)`);
  console.log(`a body of ${body.length} characters, parsed, hashed and shown: ${spread(perBody)} ms`);
  const python = spawnSync('python3', ['-c', PYTHON], { input: body, encoding: 'utf8' });
  if (python.status === 0) {
    const best = Math.min(...perBody);
    console.log(`  the same without the view in Python: ${Number(python.stdout).toFixed(2)} ms; ratio ${(Number(python.stdout) / best).toFixed(1)} (budget 3)`);
  } else console.log('  Python skipped: python3 did not run');
});

const PYTHON = `
import hashlib, json, sys, time
text = sys.stdin.read()
best = float("inf")
for _ in range(10):
    start = time.perf_counter()
    canonical = json.dumps(json.loads(text), sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    hashlib.sha256(canonical.encode("utf-8")).hexdigest()
    best = min(best, time.perf_counter() - start)
print(best * 1000)
`;
import { target } from '../../web/build/target.ts';

/** The milliseconds from each click on a button to the next paint, with the CPU slowed four times. */
async function paintTimes(button: Locator, rounds: number): Promise<number[]> {
  const page = button.page();
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  return button.evaluate(async (button: HTMLElement, rounds) => {
    const frame = () => new Promise((done) => requestAnimationFrame(done));
    const times: number[] = [];
    for (let round = 0; round < rounds; round++) {
      // An action comes when the page is at rest, and at any moment of a frame.
      await new Promise((done) => setTimeout(done, 100 + ((round * 7) % 17)));
      const start = performance.now();
      button.click();
      await frame();
      // The task after the frame's callbacks runs when the frame has been painted.
      await new Promise<void>((done) => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => done();
        port2.postMessage(null);
      });
      times.push(performance.now() - start);
    }
    return times;
  }, rounds);
}

test('from action to paint, on a processor slowed four times', async ({ lab }) => {
  const rounds = sized(60, 1);
  await lab.freePlay();
  await whole(lab.page);
  const times = await paintTimes(lab.button(lab.text.actions.tick), rounds);
  await expect(lab.page.getByRole('slider')).toHaveValue(String(rounds));
  console.log(`action to paint, CPU slowed 4x: ${spread(times)} ms (budget 33 / 50)`);
});

test('from an answer to paint in the final drill', async ({ page }) => {
  await page.goto('./incident.html?lang=en');
  await whole(page);
  const times: number[] = [];
  for (let variant = 101; variant <= sized(103, 101); variant++) {
    await turnTo(page, `payments-v2-${variant}`);
    await passQuiz(page, { operate: async (control) => void times.push(...(await paintTimes(control, 1))) });
  }
  await expect(page.locator('.quiz-ending')).toBeVisible();
  console.log(`final drill, answer to paint, CPU slowed 4x: ${spread(times)} ms (budget 33 / 50, and 1.2 times the main lab's median)`);
});

test('from action to paint in the incident drill, while 300 messages are redriven', async ({ page }) => {
  // Every message is approved and stated as safe, and a redrive of 10 a minute has started.
  const steps = 'd~l~f~b~p~a0~m0-1~e0-0~r0-300-10-1';
  await page.goto('./incident.html?lang=en');
  await whole(page);
  const times: number[] = [];
  // A warning in the third minute turns the button into Stop, so the redrive is opened again after three.
  for (let round = 0; round < sized(9, 1); round++) {
    await turnTo(page, `2.incident.${steps}..p.payments-v2-6`);
    times.push(...(await paintTimes(page.locator('[data-action=next-minute]'), 3)));
    await expect(page).toHaveURL(new RegExp(`${steps}~t3\\.`));
  }
  console.log(`incident drill, action to paint, CPU slowed 4x: ${spread(times)} ms (budget 33 / 50, and 1.2 times the main lab's median)`);
});
