// The default theme, with <dlq-lab> and <LabFrame> available on every page.
import 'dlq-lab/vue';
import type { Theme } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import LabFrame from './LabFrame.vue';
import './labs.css';

export default {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    app.component('LabFrame', LabFrame);
  },
} satisfies Theme;
