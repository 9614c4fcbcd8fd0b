<web-app xmlns="http://xmlns.jcp.org/xml/ns/javaee" version="3.1">
  <servlet><servlet-name>declared</servlet-name><servlet-class>shop.Where</servlet-class></servlet>
  <servlet-mapping><servlet-name>declared</servlet-name><url-pattern>/declared</url-pattern></servlet-mapping>
  <security-constraint>
    <web-resource-collection><web-resource-name>admin</web-resource-name><url-pattern>/where/admin/*</url-pattern></web-resource-collection>
    <auth-constraint><role-name>admin</role-name></auth-constraint>
  </security-constraint>
  <login-config><auth-method>BASIC</auth-method><realm-name>shop</realm-name></login-config>
</web-app>
