<!-- A lab in a sandboxed frame that fits its content and follows the course's language and theme. -->
<script setup lang="ts">
import { useData, withBase } from 'vitepress';
import { onMounted, onUnmounted, ref, watchEffect } from 'vue';

const props = defineProps<{ lab: string; title: string }>();
const { lang, isDark } = useData();
const frame = ref<HTMLIFrameElement>();
const src = ref<string>();
const height = ref(700);

// The lab's latest state, which it resumes when a theme change reloads it. Not reactive, or every step would reload it.
let link = '';

function onMessage({ data, source }: MessageEvent): void {
  if (source !== frame.value?.contentWindow || data?.source !== 'dlq-lab') return;
  if (data.type === 'height') height.value = data.height;
  if (data.type === 'link') link = data.link;
}

// The frame loads only after mounting, when the theme is known and no message can be missed.
onMounted(() => {
  addEventListener('message', onMessage);
  watchEffect(() => {
    const query = new URLSearchParams({ lab: props.lab, lang: lang.value, theme: isDark.value ? 'dark' : 'light' });
    src.value = withBase(`/lab/embed.html?${query}&compact#${link}`);
  });
});
onUnmounted(() => removeEventListener('message', onMessage));
</script>

<template>
  <!-- The key replaces the frame. Navigating it would add an entry to the browser's history. -->
  <iframe ref="frame" :key="src" class="lab-frame" :src :title :height sandbox="allow-scripts allow-downloads" allow="clipboard-write" />
</template>
