// What other labs may use of the main lab. To show its element, name it under `embeds` in the manifest.
export { answerCode } from './parts/result/code.ts';
export { LifecycleEngine } from './engine/lifecycle-client.ts';
export type { LifecycleLabElement } from './lifecycle-lab.ts';
export { optionsIn, withOptions } from './engine/link-options.ts';
export { COURSE, scenarioOf, withEffectHappened, withEffectUnknown, withSteps } from './scenario/link.ts';
export { stepsOf } from './parts/result/steps.ts';
export { otherViews } from './navigation/other-views.ts';
export { labWords } from './words.en.ts';
