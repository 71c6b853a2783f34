services:
  db:
    image: mariadb
    environment: {MARIADB_DATABASE: blog, MARIADB_USER: blog, MARIADB_PASSWORD: $PASSWORD, MARIADB_RANDOM_ROOT_PASSWORD: "1"}
    volumes: ["rows:/var/lib/mysql"]
  app:
    image: wordpress:fpm
    environment: {WORDPRESS_DB_HOST: db, WORDPRESS_DB_NAME: blog, WORDPRESS_DB_USER: blog, WORDPRESS_DB_PASSWORD: $PASSWORD}
    volumes: ["html:/var/www/html"]
    depends_on: [db]
  proxy:
    image: nginx
    ports: ["8080:80"]
    volumes: ["html:/var/www/html:ro", "./site.conf:/etc/nginx/conf.d/default.conf:ro"]
    depends_on: [app]
volumes: {rows: , html: }
