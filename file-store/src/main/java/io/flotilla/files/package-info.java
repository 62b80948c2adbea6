package io.flotilla.files;
